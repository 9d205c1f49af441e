// SPDX-License-Identifier: Apache-2.0
// Shortcuts for pull() that give the same scores. Without them, each member of a chain visits all
// later members, and each instance of a clone visits all dependents. Private to this directory.
//
// Both rely on one property. If a link has the score INFINITY, and each score of its dependent is
// -INFINITY or at least 0, the pull is a filter: it bans the nodes that the dependent cannot use
// and adds to the others. It has no effect if no node would remain. A link with a finite positive
// score is a filter too, if no node can gain enough to make up for its penalty.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <unordered_map>
#include <vector>

#include "core/scheduler/place/colocation.h"

namespace mainstay::scheduler {

/// Caches the total score that the direct and indirect dependents of a resource add to one node.
class ChainGains {
 public:
  /// Performs pull() for a primary that has one node left. Returns false, without a change, if it
  /// has several or if a link of the chain is not a filter.
  bool apply(Assignment& work, const ColocationLink& link, int primary);
  /// Must be called when the weights of the resource change.
  void invalidate(int resource);

 private:
  struct Entry {
    std::map<int, std::optional<int>> by_node;
    std::vector<int> users;  ///< the resources whose totals include this resource
  };

  std::optional<int> gain(const Assignment& work, const ColocationLink& link, int primary,
                          int node);

  std::unordered_map<int, Entry> entries_;
};

/// The combined pull of a clone's dependents on any of its instances, up to the first link that is
/// not a filter. A sequence of filters ranks the nodes, and only the best available rank remains.
class InstancePulls {
 public:
  InstancePulls(Assignment& work, int clone);

  /// Whether the filters are mandatory links. They are optional only if the clone has no others.
  bool are_mandatory() const { return are_mandatory_; }
  /// Performs pull() for the filters.
  void apply(Assignment& work, int instance) const;
  /// The other links, in their order.
  const Links& remaining() const { return remaining_; }
  /// Nodes that an instance with these weights is certain to prefer to `node`.
  model::NodeSet nodes_before(const Weights& weights, int node) const;

 private:
  struct Filter {
    model::NodeMap<int> scores;  ///< negative for the nodes that do not pass
    int link = -1;               ///< -1 for an indirect dependent
  };
  /// Nodes that pass the same filters.
  struct Rank {
    std::vector<int> links;       ///< of the filters that they pass
    model::NodeMap<int> changes;  ///< the effect of mandatory filters if this rank is the best
  };

  bool append_filters(Assignment& work, const ColocationLink& link, int instance, float factor,
                      const model::NodeMap<int>& outer, std::vector<Filter>& filters);
  void add_to_bounds(const model::NodeMap<int>& scores, float factor);
  void rank_nodes(const std::vector<Filter>& filters, int nodes);
  /// Whether the links act as filters on these weights.
  bool can_filter(const Weights& weights) const;

  bool are_mandatory_ = false;
  Links links_;
  Links remaining_;
  std::vector<int> ranks_;  ///< by node; 0 is the best
  std::vector<Rank> by_rank_;
  // Bounds for optional filters.
  std::vector<int> possible_gains_;  ///< by node
  int highest_gain_ = 0;
  int lowest_penalty_ = model::kInfinity;
};

/// Consecutive instances of an assigned clone: either primitives that have a node, or others.
struct InstanceBatch {
  std::vector<int> instances;
  model::NodeMap<int>
      matches;  ///< for each node, the instances that match it by name; empty for the others
};

const std::vector<InstanceBatch>& instance_batches(Assignment& work, int clone);
/// Performs apply_link() with a finite positive score for all instances of the batch. Returns
/// false, without a change, if they must be applied one by one.
bool apply_batch(Assignment& work, int dependent, const InstanceBatch& batch,
                 const ColocationLink& link);

/// Fills Assignment::instance_pulls, if the collective is a clone whose instances are pulled alike.
void prepare_instance_pulls(Assignment& work, int collective);
/// Null unless the resource is an instance of such a clone.
const InstancePulls* instance_pulls_of(const Assignment& work, int instance);
/// Whether only the colocations of its clone concern this instance.
bool has_only_links_of_clone(const Assignment& work, int instance);

}  // namespace mainstay::scheduler
