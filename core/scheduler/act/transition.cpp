// SPDX-License-Identifier: Apache-2.0
// The order in which a plan grows: actions and orderings as resources are now, what placement means
// for them, the way to there; then orderings take effect, and what is left to do is the graph.
#include "core/scheduler/act/transition.h"

#include "core/scheduler/act/plan.h"

namespace mainstay::scheduler {
namespace {

/// From here on nodes count as they will be, and what placement leaves out ends.
void apply_placement(Plan& plan) {
  for (int node = 0; node < plan.node_count(); ++node) {
    const bool to_be_fenced = plan.is_unclean(node) && !plan.node(node).unclean;
    plan.nodes[at(node)] = plan.placement.nodes[at(node)];
    plan.nodes[at(node)].unclean = plan.nodes[at(node)].unclean || to_be_fenced;
  }
  for (std::size_t i = 0; i < plan.state.resources.size(); ++i) {
    const int index = static_cast<int>(i);
    if (plan.placement.left_out[i] != 0 && !plan.table.of(index).empty()) {
      plan.leave_out(index);
    }
  }
}

}  // namespace

model::TransitionGraph plan_transition(const model::ClusterState& state, const Placement& placement,
                                       const ActionRules& rules) {
  Plan plan(state, placement, rules);
  recall_history(plan);
  add_constraint_orderings(plan);
  add_internal_orderings(plan);
  apply_changed_parameters(plan);
  apply_placement(plan);
  apply_placed_parameters(plan);
  add_probes(plan);
  add_resource_actions(plan);
  add_remote_orderings(plan);
  add_node_actions(plan);
  apply_orderings(plan);
  if (rules.releases_promoted_monitors) {
    release_promoted_monitors(plan);
  }
  add_notifications(plan);
  add_maintenance_update(plan);
  model::TransitionGraph graph = build_graph(plan);
  graph.decisions = summarise(plan);
  return graph;
}

}  // namespace mainstay::scheduler
