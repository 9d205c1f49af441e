// SPDX-License-Identifier: Apache-2.0
#include "core/operations/drill_plan.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"
#include "core/forecast/assumptions.h"
#include "core/model/node_kind.h"
#include "core/operations/reboot_steps.h"

namespace mainstay::operations {
namespace {

const char* condition_of(const model::NodeState& node) {
  return node.unclean       ? "unclean"
         : !node.online     ? "offline"
         : node.standby     ? "in standby"
         : node.maintenance ? "in maintenance mode"
                            : nullptr;
}

/// The active instance to fail: of a clone the promoted one, and of a group the last member.
const model::Resource* instance_to_fail(const model::ClusterState& state,
                                        const DrillTarget& target) {
  const model::Resource* chosen = nullptr;
  for (const model::Resource& resource : state.resources) {
    bool is_named = resource.base == target.resource;
    for (int outer = resource.parent; outer >= 0; outer = state.resource(outer).parent) {
      is_named = is_named || state.resource(outer).base == target.resource;
    }
    if (is_named && forecast::is_service(state, resource) && resource.running_on.size() == 1 &&
        (target.node.empty() || resource.running_on[0] == state.find_node(target.node)) &&
        (chosen == nullptr || resource.role >= chosen->role)) {
      chosen = &resource;
    }
  }
  return chosen;
}

bool is_monitored(const model::Resource& resource) {
  return std::ranges::any_of(resource.operations, [](const model::Operation& operation) {
    return operation.name == "monitor" && operation.enabled && operation.interval > Duration{0};
  });
}

/// Whether the cluster stops the resource without any other action before. Only then is it safe to
/// stop it directly: a file system must not be unmounted below a running database.
bool is_stopped_first(const model::TransitionGraph& graph, const DrillTarget& target) {
  std::map<int, const model::GraphAction*> by_id;
  std::vector<int> open;
  for (const model::GraphAction& action : graph.actions) {
    by_id[action.id] = &action;
    if (action.task == model::Task::stop && action.resource == target.resource &&
        action.node == target.node) {
      open = action.inputs;
    }
  }
  for (std::set<int> visited; !open.empty();) {
    const auto input = by_id.find(open.back());
    open.pop_back();
    if (input == by_id.end() || !visited.insert(input->first).second) {
      continue;
    }
    if (input->second->kind != model::ActionKind::pseudo) {
      return false;
    }
    open.insert(open.end(), input->second->inputs.begin(), input->second->inputs.end());
  }
  return true;
}

forecast::Assumptions event_of(const DrillTarget& target) {
  return target.fault == Fault::resource
             ? forecast::Assumptions{.failure = target.resource + "@" + target.node}
         : target.fault == Fault::standby ? forecast::Assumptions{.standby = target.node}
                                          : forecast::Assumptions{.fenced = target.node};
}

const char* why_unsupported(const model::ClusterState& state, const model::Resource& instance) {
  if (model::is_bundled(state, instance) || instance.meta.contains("remote-node") ||
      state.nodes[static_cast<std::size_t>(instance.running_on[0])].type !=
          model::NodeType::member) {
    return "drills do not support bundles, guest nodes and resources on remote nodes";
  }
  return instance.id != instance.base && instance.unique
             ? "drills do not support instances of globally unique clones"
             : "";
}

std::string why_inapplicable(const forecast::Situation& cluster, const DrillPlan& plan) {
  const bool fences = plan.target.fault == Fault::fence || !plan.fenced.empty();
  if (plan.target.fault != Fault::resource && forecast::cluster_nodes(cluster.state).size() < 2) {
    return "the cluster has only one node";
  }
  if (fences && !cluster.state.options.fencing_enabled) {
    return "fencing is disabled";
  }
  if (fences && cluster.state.options.have_unfencing) {
    return "a node does not rejoin by itself after fabric fencing";
  }
  return fences && plan.target.node == cluster.local_node
             ? "a drill cannot fence the node on which it runs. Run this drill on another node"
             : "";
}

std::string why_no_recovery(const forecast::Situation& cluster, const DrillPlan& plan,
                            const forecast::Forecast& result) {
  if (!result.fencing_faults.empty()) {
    return result.fencing_faults.front().substr(0, result.fencing_faults.front().rfind(". "));
  }
  if (!plan.fenced.empty() && cluster.loses_quorum_without(plan.target.node)) {
    return formatted("the other nodes would lose quorum without {}", plan.target.node);
  }
  if (!result.lost.empty()) {
    return "the plan shows no recovery of " + forecast::short_list(result.lost);
  }
  return result.actions.empty() && plan.target.fault == Fault::resource
             ? "the plan shows no recovery, because the cluster ignores the failure"
             : "";
}

Strings promoted_on(const model::ClusterState& state, const Strings& nodes) {
  Strings resources;
  for (const auto& [service, providers] : forecast::providers_of(state)) {
    if (service.is_promoted_role &&
        std::ranges::find_first_of(providers, nodes) != providers.end()) {
      resources.push_back(service.resource);
    }
  }
  return resources;
}

/// After the failure of a promoted instance, its agent may choose any replica. If the record bars
/// that replica, the failure may hit the only copy of the data.
forecast::BrokenReplicas replicas_at_risk(const forecast::Situation& cluster,
                                          const model::Resource* failed,
                                          const forecast::Forecast& result) {
  const model::ClusterState& state = cluster.state;
  const std::string clone =
      failed != nullptr && failed->role == model::Role::promoted && failed->parent >= 0
          ? state.resource(state.top_of(failed->parent)).base
          : "";
  forecast::BrokenReplicas replicas = cluster.broken;
  std::erase_if(replicas, [&](const forecast::BrokenReplica& replica) {
    const bool is_needed = replica.clone == clone && !replica.allows_data_loss;
    return !is_needed && forecast::relied_on({replica}, result.after).empty();
  });
  return replicas;
}

std::string refusal_for(const forecast::BrokenReplicas& replicas) {
  return std::ranges::all_of(replicas, &forecast::BrokenReplica::is_barred)
             ? formatted("{} could not replace the primary. Repair the replication, or use --force",
                         forecast::replicas_text(replicas))
             : forecast::promotion_refusal_text(replicas);
}

}  // namespace

Strings degradations(const forecast::Situation& cluster) {
  const model::ClusterState& state = cluster.state;
  Strings found;
  if (drill_record(cluster.cib)) {
    found.emplace_back("another drill is running or was interrupted ('mainstay drill restore')");
  }
  if (!reboot_records(cluster.cib, cluster.local_node).empty()) {
    found.emplace_back("a rolling reboot is in progress");
  }
  if (!state.options.have_quorum) {
    found.emplace_back("the cluster has no quorum");
  }
  if (state.options.maintenance_mode) {
    found.emplace_back("the cluster is in maintenance mode");
  }
  for (const model::NodeState* node : forecast::cluster_nodes(state)) {
    if (const char* condition = condition_of(*node)) {
      found.push_back(formatted("{} is {}", node->name, condition));
    }
  }
  std::set<std::string> failed;
  for (const model::FailedOperation& operation : state.failed_operations) {
    if (operation.resource >= 0) {
      failed.insert(state.resource(operation.resource).base);
    }
  }
  if (!failed.empty()) {
    found.push_back(formatted("failures of {} are not cleared ('mainstay resource cleanup')",
                              forecast::short_list({failed.begin(), failed.end()})));
  }
  if (const Strings down = forecast::services_down(forecast::providers_of(state)); !down.empty()) {
    found.push_back("enabled resources are not running: " + forecast::short_list(down));
  }
  return found;
}

Result<DrillPlan> plan_drill(const forecast::Situation& cluster, DrillTarget target,
                             bool has_node_access, bool is_forced) {
  const bool is_of_resource = target.fault == Fault::resource;
  if (!(is_of_resource && target.node.empty()) &&
      forecast::node_named(cluster.state, target.node) == nullptr) {
    return cluster.state.find_node(target.node) < 0
               ? cib_edit::no_such_node(target.node)
               : fail(Errc::unsupported,
                      formatted("cannot run a drill on {}: drills cover only cluster nodes. Use "
                                "'mainstay node standby' or 'mainstay stonith fence' instead",
                                target.node));
  }
  const model::Resource* const instance =
      is_of_resource ? instance_to_fail(cluster.state, target) : nullptr;
  if (is_of_resource && instance == nullptr) {
    return fail(Errc::not_found,
                formatted("cannot fail '{}': no resource of that name is running{}, or it is a "
                          "fence device. Run 'mainstay resource status' to list the resources",
                          target.resource, target.node.empty() ? "" : " on " + target.node));
  }
  if (instance != nullptr) {
    target.resource = instance->base;
    target.node = cluster.state.nodes[static_cast<std::size_t>(instance->running_on[0])].name;
  }
  DrillPlan plan{std::move(target)};
  plan.obstacle = instance == nullptr ? "" : why_unsupported(cluster.state, *instance);
  if (!plan.obstacle.empty()) {
    plan.is_inapplicable = true;
    return plan;
  }
  const auto result = forecast::settle_copy(cluster.cib, event_of(plan.target), cluster.now);
  if (!result) {
    return result.error();
  }
  plan.actions = result->actions;
  plan.fenced = result->fenced;
  plan.fenced_primaries = promoted_on(cluster.state, plan.fenced);
  plan.obstacle = why_inapplicable(cluster, plan);
  plan.is_inapplicable = !plan.obstacle.empty();
  plan.broken = replicas_at_risk(cluster, instance, *result);
  if (plan.obstacle.empty() && !plan.broken.empty() && !is_forced) {
    plan.obstacle = refusal_for(plan.broken);
  }
  if (plan.obstacle.empty()) {
    plan.obstacle = instance != nullptr && !is_monitored(*instance)
                        ? "the resource has no recurring monitor, so a failure is not detected"
                        : why_no_recovery(cluster, plan, *result);
  }
  plan.stops_resource = instance != nullptr && has_node_access && plan.fenced.empty() &&
                        instance->role != model::Role::promoted &&
                        is_stopped_first(result->first_transition, plan.target);
  return plan;
}

DrillPlan limit_to_agreed(DrillPlan current, const DrillPlan& agreed) {
  if (!current.obstacle.empty() || current.fenced != agreed.fenced) {
    current.obstacle = formatted("the plan has changed{}. Run the drill again",
                                 current.obstacle.empty() ? "" : ": " + current.obstacle);
    current.is_inapplicable = false;
  } else if (!std::ranges::includes(agreed.fenced_primaries, current.fenced_primaries)) {
    // A database can require a restore after its primary was fenced.
    current.obstacle = formatted(
        "{} is now promoted on {}, which the plan did not show. To fence that node anyway, run: "
        "mainstay drill fence {}",
        forecast::short_list(current.fenced_primaries), current.target.node, current.target.node);
    current.is_inapplicable = true;
  }
  return current;
}

std::vector<DrillTarget> drill_series(const forecast::Situation& cluster) {
  std::vector<DrillTarget> series;
  std::set<model::AgentName> agents;
  for (const model::Resource& resource : cluster.state.resources) {
    if (forecast::is_service(cluster.state, resource) && !resource.running_on.empty() &&
        resource.managed && agents.insert(resource.agent).second) {
      series.push_back({Fault::resource, "", resource.base});
    }
  }
  std::set<std::string> active;
  for (const auto& [service, nodes] : forecast::providers_of(cluster.state)) {
    active.insert(nodes.begin(), nodes.end());
  }
  for (const std::string& node : active) {
    if (forecast::node_named(cluster.state, node) != nullptr) {
      series.push_back({Fault::standby, node});
    }
  }
  for (const model::NodeState* node : forecast::cluster_nodes(cluster.state)) {
    series.push_back({Fault::fence, node->name});
  }
  return series;
}

}  // namespace mainstay::operations
