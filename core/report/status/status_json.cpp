// SPDX-License-Identifier: Apache-2.0
// `status --json`. Names only ever get added.

#include <algorithm>

#include "core/base/json.h"
#include "core/model/node_kind.h"
#include "core/model/operation_codes.h"
#include "core/report/status/advice.h"
#include "core/report/status/agent_reports.h"
#include "core/report/status/healing_text.h"
#include "core/report/status/health_summary.h"
#include "core/report/status/resource_tree.h"
#include "core/report/status/status_view.h"

namespace mainstay::report {
namespace {

OrderedJson node_names(const model::ClusterState& state, const std::vector<int>& indices) {
  OrderedJson names = OrderedJson::array();
  for (const int index : indices) {
    names.push_back(state.nodes[static_cast<std::size_t>(index)].name);
  }
  return names;
}

OrderedJson resource_json(const model::ClusterState& state, int index) {
  const model::Resource& resource = state.resources[static_cast<std::size_t>(index)];
  OrderedJson json = {{"id", resource.id},
                      {"kind", variant_text(resource.variant)},
                      {"role", model::role_text(resource.role)},
                      {"nodes", node_names(state, resource.running_on)},
                      {"managed", resource.managed},
                      {"failed", resource.failed},
                      {"blocked", resource.blocked},
                      {"orphan", resource.removed},
                      {"maintenance", resource.maintenance}};
  if (resource.variant == model::Variant::primitive) {
    json["agent"] = resource.agent.text();
    if (!resource.pending_task.empty()) {
      json["pending"] = resource.pending_task;
    }
  }
  const auto target = resource.meta.find("target-role");
  if (target != resource.meta.end()) {
    json["target_role"] = target->second;
  }
  if (!resource.children.empty()) {
    json["children"] = OrderedJson::array();
    for (const int child : resource.children) {
      json["children"].push_back(resource_json(state, child));
    }
  }
  return json;
}

OrderedJson node_json(const model::ClusterState& state, const model::NodeState& node,
                      const std::string& dc) {
  OrderedJson fail_counts = OrderedJson::object();
  for (const auto& [key, count] : node.fail_counts) {
    fail_counts[key] = count;
  }
  OrderedJson running = OrderedJson::array();
  for (const int index : node.running) {
    running.push_back(state.resources[static_cast<std::size_t>(index)].id);
  }
  return {{"id", node.id},
          {"name", node.name},
          {"kind", model::node_kind_text(model::node_kind(state, node))},
          {"online", node.online},
          {"pending", node.pending},
          {"unclean", node.unclean},
          {"standby", node.standby},
          {"maintenance", node.maintenance},
          {"shutdown", node.shutdown},
          {"dc", node.name == dc},
          {"resources", running},
          {"fail_counts", fail_counts}};
}

OrderedJson failures_json(const model::ClusterState& state,
                          const model::PrivateAttributes& reports) {
  OrderedJson failures = OrderedJson::array();
  for (const model::FailedOperation& failed : state.failed_operations) {
    failures.push_back({{"resource", state.resources[static_cast<std::size_t>(failed.resource)].id},
                        {"node", state.nodes[static_cast<std::size_t>(failed.node)].name},
                        {"operation", failed.task},
                        {"interval_ms", failed.interval.count()},
                        {"rc", failed.rc},
                        {"rc_text", model::exit_code_text(failed.rc)},
                        {"status", model::status_code_text(failed.status)},
                        {"exit_reason", failed.exit_reason},
                        {"output", error_output(state, failed, reports)},
                        {"call_id", failed.call_id},
                        {"last_rc_change", failed.last_change}});
  }
  return failures;
}

/// Those under way first, then the newest.
OrderedJson fencings_json(const ipc::ClusterStatus& cluster) {
  OrderedJson fencings = OrderedJson::array();
  for (const fencing::Fencing& fencing : cluster.fencings) {
    fencings.push_back({{"node", fencing.target},
                        {"action", fencing.action},
                        {"client", fencing.client},
                        {"origin", fencing.origin},
                        {"status", "pending"}});
  }
  const std::vector<fencing::PastFencing>& over = cluster.past_fencings;
  std::for_each(over.rbegin(), over.rend(), [&](const fencing::PastFencing& past) {
    fencings.push_back({{"node", past.target},
                        {"action", past.action},
                        {"client", past.client},
                        {"origin", past.origin},
                        {"status", past.succeeded ? "success" : "failed"},
                        {"delegate", past.delegate},
                        {"reason", past.reason},
                        {"ended", past.ended.time_since_epoch().count() / 1000}});
  });
  return fencings;
}

OrderedJson verdict_json(const StatusView& view) {
  const HealthSummary summary = health_summary(view);
  return {{"state", state_text(summary.state)},
          {"text", summary.text},
          {"last_failure", summary.last_failure},
          {"level", level_text(summary.level)},
          {"degraded", forecast::services_in(view.health, forecast::Condition::degraded)}};
}

OrderedJson warnings_json(const StatusView& view) {
  OrderedJson warnings = OrderedJson::array();
  for (const Advice& each : advice(view)) {
    warnings.push_back({{"text", each.text}, {"command", each.command}});
  }
  return warnings;
}

}  // namespace

std::string status_json(const StatusView& view) {
  OrderedJson json = {{"cluster",
                       {{"name", view.cluster_name},
                        {"stack", view.cluster.membership},
                        {"local_node", view.cluster.self.name},
                        {"connected", view.cluster.connected},
                        {"synced", view.cluster.synced},
                        {"joining", view.is_joining()},
                        {"dc", view.cluster.dc},
                        {"version", view.cluster.daemon_version},
                        {"quorate", view.cluster.view.quorate},
                        {"ring_seq", view.cluster.view.ring_seq},
                        {"idle", view.cluster.idle},
                        {"stale", view.cluster.stale},
                        {"cib_version", view.version},
                        {"last_updated", cib_edit::local_time(view.now)},
                        {"last_change", view.last_change.text()},
                        {"fencing_enabled", view.state.options.fencing_enabled},
                        {"maintenance_mode", view.state.options.maintenance_mode}}},
                      {"nodes", OrderedJson::array()},
                      {"resources", OrderedJson::array()},
                      {"failures", failures_json(view.state, view.cluster.private_attributes)},
                      {"fencings", fencings_json(view.cluster)},
                      {"in_flight", view.cluster.in_flight},
                      {"blocked", view.cluster.blocked},
                      {"waiting", view.cluster.waiting},
                      {"notices", view.cluster.notices},
                      {"daemons", OrderedJson::array()},
                      {"verdict", verdict_json(view)},
                      {"warnings", warnings_json(view)},
                      {"healing", healing_json(view.state, view.healing)},
                      {"details", details_json(view.state, view.cluster.private_attributes)}};
  for (const model::NodeState& node : view.state.nodes) {
    json["nodes"].push_back(node_json(view.state, node, view.cluster.dc));
  }
  for (const int index : view.state.top_level) {
    json["resources"].push_back(resource_json(view.state, index));
  }
  for (const DaemonState& daemon : view.daemons) {
    json["daemons"].push_back(
        {{"name", daemon.name}, {"active", daemon.active}, {"enabled", daemon.enabled}});
  }
  return to_document(json);
}

}  // namespace mainstay::report
