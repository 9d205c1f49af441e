// SPDX-License-Identifier: Apache-2.0
// Where each resource goes: one node or none for every primitive, and in which role. Read by the
// phases after it and by whoever explains decisions.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/model/cluster_state.h"
#include "core/scheduler/read/lookup.h"

namespace mainstay::scheduler {

/// A node that is not allowed cannot be chosen and takes no score (opt-in clusters).
struct Weight {
  int score = 0;
  bool allowed = false;

  bool is_eligible() const { return allowed && score >= 0; }
  /// These two change the score only if the node is allowed.
  void add(int change) { score = allowed ? model::add_scores(score, change) : score; }
  void ban() { add(-model::kInfinity); }
  bool operator==(const Weight&) const = default;
};
using Weights = model::NodeMap<Weight>;

/// How a node will be once the remote connections are where they are placed. For members this is
/// what the state says.
struct NodeOutlook {
  NodeOutlook() = default;
  explicit NodeOutlook(const model::NodeState& now)
      : online(now.online), unclean(now.unclean), shutdown(now.shutdown) {}

  bool online = false;
  bool unclean = false;
  bool shutdown = false;
};

struct Placement {
  std::vector<int> node;          ///< by resource; -1: nowhere, or a clone
  std::vector<model::Role> role;  ///< by resource: the next role; the highest one of its children
  std::vector<char> managed;      ///< by resource: whether we may start and stop it
  std::vector<char> left_out;     ///< by resource: whether it was ever decided to be nowhere
  std::vector<Weights> weights;   ///< by resource: what decided, for explanations
  std::vector<std::vector<int>> children;  ///< members; instances in the order of assignment
  std::vector<int> promotion;              ///< by resource: what promotion was decided by
  std::vector<Weights> initial_weights;    ///< by resource: before any assignment
  std::vector<int> top_level;              ///< in the order of assignment
  std::vector<NodeOutlook> nodes;
  std::vector<int> load;       ///< by node: how many resources were given to it
  model::NodeSet available;    ///< the nodes that can be given any
  std::vector<int> name_rank;  ///< by node: its position in the order of names
  std::vector<std::map<std::string, int>> free_capacity;  ///< by node: utilization that is left
};

/// What ranks one node above another, in the order in which the criteria apply.
enum class NodeCriterion { score, capacity, load, current, name };

/// The first criterion in which the nodes `a` and `b` differ.
NodeCriterion deciding_criterion(const model::ClusterState& state, const Placement& placement,
                                 const Weights& weights, int current, int a, int b);

/// The nodes that `weights` allow, best first; of equals, `current` (-1: none) goes first.
std::vector<int> sorted_nodes(const model::ClusterState& state, const Placement& placement,
                              const Weights& weights, int current);

struct BestNodes {
  int first = -1;   ///< -1 if no node is allowed
  int second = -1;  ///< -1 if no other node has the score of the first
};
/// The beginning of sorted_nodes(), usually without a sort.
BestNodes best_nodes(const model::ClusterState& state, const Placement& placement,
                     const Weights& weights, int current);

/// The first result of `find(node)` that is not -1, in the order of sorted_nodes(); otherwise -1.
template <typename Find>
int find_on_best_node(const model::ClusterState& state, const Placement& placement,
                      const Weights& weights, const Find& find) {
  const int best = best_nodes(state, placement, weights, -1).first;
  if (const int found = best < 0 ? -1 : find(best); found >= 0) {
    return found;
  }
  for (const int node : sorted_nodes(state, placement, weights, -1)) {
    if (const int found = find(node); found >= 0) {
      return found;
    }
  }
  return -1;
}

/// How two resources belong together.
enum class Bond { constraint, group, bundle, container };

/// One contribution to a score, for `mainstay explain`.
struct ScoreReason {
  model::ScoreCause cause = model::ScoreCause::location;
  int resource = -1;
  int node = -1;
  int score = 0;
  /// The constraint, the ticket, the resource that failed or has enough instances, the node that
  /// holds the lock, the option that stops it.
  std::string source{};
  int other = -1;                ///< what it is colocated with, or whose wishes pull it
  Bond bond = Bond::constraint;  ///< with that
  int nodes = 1;                 ///< the number of consecutive nodes, beginning with `node`

  bool concerns(int index) const { return index >= node && index < node + nodes; }
};

/// A line of crm_simulate --show-scores.
struct ScoreLine {
  enum class Stage { primitive, group, clone, bundle, promotion };
  Stage stage = Stage::primitive;
  int resource = -1;
  int node = -1;  ///< -1: none
  int score = 0;
};

/// How a primitive's node was chosen among nodes with the same score.
struct TieBreak {
  int rival = -1;  ///< the best of the other nodes
  NodeCriterion criterion = NodeCriterion::name;
};

/// What happened on the way, for people. Only kept if somebody asks.
struct PlacementTrace {
  enum class Detail {
    current_nodes,  ///< the bans and penalties on the nodes where each resource is active
    all_nodes,      ///< all reasons, and the ties
    score_lines,    ///< also `lines`, whose number is at least resources times nodes
  };
  Detail detail = Detail::all_nodes;  ///< chosen by the caller
  std::vector<ScoreLine> lines{};
  std::vector<ScoreReason> reasons{};
  std::map<int, TieBreak> ties{};  ///< by resource
  Placement placement{};           ///< what came of it
};

struct PlacementRules;

/// Assigns resources by priority, each after what it is colocated with. `trace`, if not null, is
/// filled, except for its placement.
Placement place(const model::ClusterState& state, const PlacementRules& rules,
                PlacementTrace* trace);

/// The node to which a resource is locked while that shuts down cleanly; -1: none.
int shutdown_lock_of(const model::ClusterState& state, int index);

/// Whether a node with that outlook is online, clean, staying and neither standby nor in
/// maintenance.
bool is_available(const model::NodeState& node, const NodeOutlook& outlook);

}  // namespace mainstay::scheduler
