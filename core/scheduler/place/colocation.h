// SPDX-License-Identifier: Apache-2.0
// Colocations: which of them concern a resource, in which order, and what they do to node scores.
// Private to this folder.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "core/model/cluster_state.h"
#include "core/scheduler/place/placement.h"

namespace mainstay::scheduler {

struct Assignment;

/// "dependent with primary", as configured or implied (a group's members, a guest's connection).
struct ColocationLink {
  std::string id{};  ///< of the constraint, if one is the bond
  int dependent = -1;
  int primary = -1;
  model::Role dependent_role = model::Role::unknown;
  model::Role primary_role = model::Role::unknown;
  int score = 0;
  std::string node_attribute = "#uname";
  bool influence = true;
  Bond bond = Bond::constraint;

  bool mandatory() const { return score >= model::kInfinity || score <= -model::kInfinity; }
};

/// Indices of links, in the order in which they are evaluated.
using Links = boost::container::small_vector<int, 8>;

struct Colocations {
  std::deque<ColocationLink> links;  ///< each stays where it is while others are added
  std::vector<Links> with_others;    ///< by resource: links in which it is the dependent itself
  std::vector<Links> with_this;      ///< by resource: links in which it is the primary itself

  /// Puts a link into the lists of its ends.
  void add(const model::ClusterState& state, ColocationLink link);

  const ColocationLink& operator[](int index) const { return links[at(index)]; }
};

Colocations link_resources(const model::ClusterState& state);

/// What a link acts on when both ends are looked at.
enum class LinkEffect { nothing, location, role };

/// Whether the dependent's wishes may move the primary (`primary` -1: the link's own).
bool has_influence(const Assignment& work, const ColocationLink& link, int primary = -1);

/// Applies one link to a dependent whose primary is assigned. The change of its promotion priority.
int apply_link(Assignment& work, int dependent, int primary, const ColocationLink& link,
               bool for_dependent);
/// Places the primary and applies a link of the dependent's own, and says so in the trace. A link
/// by role or a mild repulsion is taken back if no usable node is left.
void follow(Assignment& work, const ColocationLink& link, int dependent);

/// How add_colocated_scores() goes on from a resource to those colocated with it.
struct PullMode {
  bool follow_primaries = false;  ///< else the dependents
  bool nonnegative = false;       ///< never below zero
  bool roll_back = false;         ///< no effect if it would leave no usable node
  bool per_node = false;  ///< each node gets the result that it would get as the only allowed node
};

/// For each node, the best score of `source` on an available node that the link matches with it.
model::NodeMap<int> preferences(const Assignment& work, int source, int target,
                                const ColocationLink& link);
/// The product, rounded half away from zero. It is 0 only if an argument is 0.
int weighted_score(float factor, int score);

/// The pull of one dependent on a primary that is about to be placed.
void pull(Assignment& work, const ColocationLink& link, int primary);

/// The node that carries a guest's container, now or when it is placed; -1: none.
int host_of(const Assignment& work, int guest, bool current);
/// A node's attribute; none is empty.
const std::string& own_value(const Assignment& work, int node, const std::string& attribute);
/// Whether node_value() of a container's node is its host's.
bool colocates_by_host(const Assignment& work, int resource);
/// Whether the link matches each node that has a name with itself only, for these two resources.
bool matches_by_name(const Assignment& work, const ColocationLink& link, int one, int other);
/// The nodes that the link matches, for `dependent`, with the node `where` of `primary`.
model::NodeSet matching_nodes(const Assignment& work, const ColocationLink& link, int dependent,
                              int primary, int where);
/// Whether two values are equal: case does not count.
bool same_value(const std::string& a, const std::string& b);

}  // namespace mainstay::scheduler
