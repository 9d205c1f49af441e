// SPDX-License-Identifier: Apache-2.0
// What the assignment of resources to nodes works on, and its steps, one file each:
// node_criteria.cpp (locations, stickiness, failures), assign_primitive.cpp, assign_group.cpp,
// assign_instances.cpp (clones), instance_order.cpp, promotion.cpp, utilization.cpp. Private to
// this folder.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/cluster_state.h"
#include "core/scheduler/place/colocation.h"
#include "core/scheduler/place/colocation_shortcuts.h"
#include "core/scheduler/place/placement.h"
#include "core/scheduler/place/placement_rules.h"

namespace mainstay::scheduler {

/// How far one resource is.
struct Progress {
  bool assigned = false;
  bool assigning = false;           ///< to see loops of colocations
  bool merging = false;             ///< its wishes are being asked for: to see loops there
  bool ignores_attraction = false;  ///< its positive dependents have no influence for now
  bool promotion_scores_added = false;
  bool roles_chosen = false;
};

/// The instances of an assigned clone that have one node and are not blocked.
struct PlacedInstances {
  model::NodeSet nodes;
  std::multimap<int, int> by_node;
};

/// For Weights::update() with a set of nodes.
inline void ban_unless(Weight& weight, bool is_member) {
  if (!is_member) {
    weight.ban();
  }
}

struct Assignment {
  Assignment(const model::ClusterState& cluster, const PlacementRules& by, PlacementTrace* record);

  const model::Resource& resource(int index) const { return state.resources[at(index)]; }
  const model::NodeState& node(int index) const { return state.nodes[at(index)]; }
  Weights& change_weights(int index) {
    chain_gains.invalidate(index);
    return placement.weights[at(index)];
  }
  void set_score(int index, int node, int score) {
    change_weights(index).set(node, {score, weights(index)[node].allowed});
  }
  const Weights& weights(int index) const { return placement.weights[at(index)]; }
  Progress& of(int index) { return progress[at(index)]; }
  const Progress& of(int index) const { return progress[at(index)]; }
  std::vector<int>& children(int index) { return placement.children[at(index)]; }
  const std::vector<int>& children(int index) const { return placement.children[at(index)]; }
  int& assigned_node(int index) { return placement.node[at(index)]; }
  model::Role& next_role(int index) { return placement.role[at(index)]; }
  model::Role next_role(int index) const { return placement.role[at(index)]; }
  bool managed(int index) const { return placement.managed[at(index)] != 0; }
  int node_count() const { return static_cast<int>(state.nodes.size()); }
  bool is_available(int node) const { return placement.available[node]; }
  bool is_guest(int index) const;
  bool traces(PlacementTrace::Detail detail) const {
    return trace != nullptr && trace->detail >= detail;
  }
  bool traces_reasons_of(int index) const {
    return traces(children(index).empty() ? PlacementTrace::Detail::current_nodes
                                          : PlacementTrace::Detail::all_nodes);
  }
  /// With which a node enters the allowed nodes of a resource later on.
  int late_score(int index) const;

  /// A replica's node is there for what the replica holds, and for nothing else.
  void allow_bundle_nodes();

  const model::ClusterState& state;
  const PlacementRules rules;
  PlacementTrace* trace;
  Colocations colocations;
  Placement placement;
  std::vector<Progress> progress;
  std::vector<int> priority;                   ///< by resource; promotable instances change theirs
  std::vector<model::NodeMap<int>> instances;  ///< by clone and node: how many are there
  std::vector<int> chosen_score;               ///< by primitive: the score of its node when chosen
  std::vector<char> reads_host;                ///< by resource: container-attribute-target is host
  std::vector<int> promoted_locations;         ///< those of the role Promoted, in state.locations
  model::NodeSet nameless;  ///< remote nodes whose state was never recorded: all match each other
  bool has_unique_names = true;     ///< no two other nodes have the same #uname
  model::NodeMap<int> late_scores;  ///< late_score() of each node

  // Caches.
  ChainGains chain_gains;
  std::map<int, PlacedInstances> placed;              ///< by clone, once it is assigned
  std::map<int, std::vector<InstanceBatch>> batches;  ///< by clone, once it is assigned
  std::map<int, InstancePulls> instance_pulls;  ///< by clone, while its instances are assigned
  /// By clone and primitive: the nodes on which some instance was probed and none is active.
  std::map<std::pair<int, std::string_view>, model::NodeSet> inactive_on;
};

/// Gives the resource (all its members) a node, after what it depends on. `prefer` is taken if no
/// other is better; with `stop_if_fail` a resource without node will be stopped, else it stays
/// open. The node, or -1.
int assign(Assignment& work, int resource, int prefer, bool stop_if_fail);
int assign_primitive(Assignment& work, int resource, int prefer, bool stop_if_fail);
int assign_clone(Assignment& work, int resource);
int assign_bundle(Assignment& work, int resource, int prefer, bool stop_if_fail);

/// Puts a primitive (or every member) on a node; -1: nowhere. `force`: whatever the scores.
void assign_to(Assignment& work, int resource, int node, bool force, bool stop_if_fail);
void unassign(Assignment& work, int resource);

/// Locations, stickiness, fail limits, shutdown locks, exclusive discovery.
void apply_node_criteria(Assignment& work);
/// Whether a resource failed on a node as often as migration-threshold allows.
bool reaches_fail_limit(const Assignment& work, int resource, int node);
/// Adds a score for a resource and all its members; node -1: on all nodes.
void add_score(Assignment& work, int resource, int node, int score, model::ScoreCause cause,
               const std::string& source);

/// Compares the instances of one collective. The assignment must not change during its lifetime.
class InstanceOrder {
 public:
  explicit InstanceOrder(Assignment& work) : work_(work) {}
  /// Negative: `a` goes first. Not a strict weak ordering: see sort_like_merge().
  int operator()(int a, int b);

 private:
  int compare_places(int a, int b, int node_a, int node_b);
  int colocated_score(int instance);

  Assignment& work_;
  std::map<int, int> scores_;  ///< by instance
  int sample_ = -1;            ///< the instance for which `all_nodes_` was computed
  Weights all_nodes_;
};

/// The clone must be assigned.
const PlacedInstances& placed_instances(Assignment& work, int clone);
/// The instance of an assigned clone that will be where `match` will be; -1: none.
int compatible_instance(Assignment& work, int match, int clone, model::Role role);
/// Node scores of a clone's instances from the promotion scores that their agents set.
void add_promotion_scores(Assignment& work, int clone);
/// Chooses which instances are promoted.
void choose_roles(Assignment& work, int clone);

/// Bans nodes without capacity for the resource and what must be with it. The node with the most,
/// or -1 if utilization does not matter.
int ban_insufficient_capacity(Assignment& work, int resource);
/// Negative: node `a` has more capacity left.
int compare_capacities(const Placement& placement, int a, int b);
void take_capacity(Assignment& work, int node, int resource);
void give_back_capacity(Assignment& work, int node, int resource);
/// The order of assignment under a placement strategy: priority, then the scores.
void sort_resources(Assignment& work, std::vector<int>& resources);

/// Whether any node that can run resources has a score of at least 0.
bool any_node_usable(const Assignment& work, const Weights& weights);
/// Where it is now (`current`) or will be; -1: nowhere or on several nodes.
int location_of(const Assignment& work, int resource, bool current);
/// The one of its nodes that counts as current, clean ones first; -1: none. `count`: of all.
int current_node(const Assignment& work, int resource, int* count = nullptr);
/// The highest role of a resource and its members.
model::Role role_of(const Assignment& work, int resource, bool current);
/// The clone or group around, outermost (a bundle does not count); itself if there is none.
int top_of(const Assignment& work, int resource);

/// The score with which its node was chosen (its first member's, if it has members).
int chosen_score(const Assignment& work, int resource);

/// Adds a reason to the trace, if the trace has that much detail.
void record_reason(Assignment& work, ScoreReason reason);
void record_scores(Assignment& work, int resource, ScoreLine::Stage stage);
/// Adds what changed in the scores of an end of a link since `before` to the trace.
void record_difference(Assignment& work, const ColocationLink& link, int resource,
                       model::ScoreCause cause, const Weights& before);

/// A merge sort that asks `before(b, a)` only where glib's list sort would: comparisons of
/// instances are not transitive, so the algorithm is part of the result.
template <typename Compare>
void sort_like_merge(std::vector<int>& list, Compare&& compare) {
  if (list.size() < 2) {
    return;
  }
  const auto middle = list.begin() + static_cast<std::ptrdiff_t>(list.size() / 2);
  std::vector<int> left(list.begin(), middle);
  std::vector<int> right(middle, list.end());
  sort_like_merge(left, compare);
  sort_like_merge(right, compare);
  std::size_t i = 0;
  std::size_t j = 0;
  for (int& out : list) {
    const bool take_left =
        j == right.size() || (i < left.size() && compare(left[i], right[j]) <= 0);
    out = take_left ? left[i++] : right[j++];
  }
}

}  // namespace mainstay::scheduler
