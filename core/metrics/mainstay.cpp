// SPDX-License-Identifier: Apache-2.0
// Metrics that only mainstay has.
#include <cmath>

#include "core/base/number.h"
#include "core/forecast/replicas.h"
#include "core/metrics/families.h"
#include "core/report/status/healing_text.h"
#include "core/report/status/health_summary.h"
#include "core/report/status/resource_tree.h"

namespace mainstay::metrics {
namespace {

double seconds(Duration time) {
  return std::chrono::duration<double>(time).count();
}

void add_times(Exposition& to, const std::vector<model::MonitorTimes>& times) {
  const auto add = [&](const char* name, const char* type, const char* help, auto value) {
    to.begin(name, type, help);
    for (const model::MonitorTimes& of : times) {
      to.add({{"interval", number_text(seconds(of.interval))},
              {"operation", of.operation},
              {"resource", of.resource}},
             value(of));
    }
  };
  add("mainstay_operation_runs_total", "counter",
      "Number of runs of a recurring operation on this node",
      [](const auto& of) { return static_cast<double>(of.runs); });
  add("mainstay_operation_timeout_seconds", "gauge", "Configured timeout of a recurring operation",
      [](const auto& of) { return seconds(of.timeout); });
  add("mainstay_operation_last_seconds", "gauge",
      "Duration of the last run of a recurring operation",
      [](const auto& of) { return seconds(of.last); });
  add("mainstay_operation_recent_seconds", "gauge",
      "Moving average of the duration of a recurring operation over about 8 runs",
      [](const auto& of) { return seconds(of.recent); });
  add("mainstay_operation_usual_seconds", "gauge",
      "Moving average of the duration of a recurring operation over about 256 runs",
      [](const auto& of) { return seconds(of.usual); });
  add("mainstay_operation_longest_seconds", "gauge",
      "Duration of the slowest run of a recurring operation",
      [](const auto& of) { return seconds(of.longest); });
}

std::map<std::string, bool> flapping_by_primitive(const report::StatusView& view) {
  std::map<std::string, bool> flapping;
  for (const model::Resource& resource : view.state.resources) {
    if (resource.variant == model::Variant::primitive && !resource.removed) {
      flapping[resource.name_in_history()] = false;
    }
  }
  for (const healing::Site& site : view.healing) {
    if (site.is_flapping() && !report::is_dormant(&site)) {
      flapping[site.resource] = true;
    }
  }
  return flapping;
}

void add_details(Exposition& to, const report::StatusView& view) {
  const auto all = forecast::details_of(view.state, view.cluster.private_attributes);
  to.begin("mainstay_instance_fit_for_promotion", "gauge",
           "Whether the agent of a replica reports that a promotion would lose no data");
  for (const auto& [index, node, details] : all) {
    const model::Resource& instance = view.state.resource(index);
    if (details.is_fit && forecast::is_replica(view.state, instance)) {
      to.add({{"node", node}, {"resource", instance.name_in_history()}}, *details.is_fit ? 1 : 0);
    }
  }
  to.begin("mainstay_instance_detail", "gauge", "A number that the agent of an instance reports");
  for (const auto& [index, node, details] : all) {
    for (const auto& [name, value] : details.values) {
      if (const auto number = parse_number<double>(value); number && std::isfinite(*number)) {
        to.add({{"name", name},
                {"node", node},
                {"resource", view.state.resource(index).name_in_history()}},
               *number);
      }
    }
  }
}

}  // namespace

void add_mainstay(Exposition& to, const ipc::ClusterStatus& cluster,
                  const std::vector<model::MonitorTimes>& times) {
  to.begin("mainstay_build_info", "gauge", "Version of mainstayd on this node");
  to.add({{"version", cluster.daemon_version}}, 1);
  to.add_gauge("mainstay_synced",
               "Whether this node has joined the cluster and is synchronized with it",
               cluster.synced ? 1 : 0);
  to.add_gauge("mainstay_status_stale",
               "Whether corosync has stopped delivering messages to this node",
               cluster.stale ? 1 : 0);
  to.add_gauge("mainstay_notices", "Number of notices that `mainstay status` shows",
               static_cast<double>(cluster.notices.size()));
  to.add_gauge("mainstay_blocked_decisions", "Number of required actions that are blocked",
               static_cast<double>(cluster.blocked.size()));
  to.add_gauge("mainstay_actions_in_flight",
               "Number of dispatched or running actions in the cluster",
               static_cast<double>(cluster.in_flight.size()));
  add_times(to, times);
}

void add_health(Exposition& to, const report::StatusView& view) {
  const report::HealthSummary health = report::health_summary(view);
  to.add_gauge("mainstay_health", "Health of the cluster: 0 OK, 1 warning, 2 critical, 3 unknown",
               static_cast<int>(health.level));
  if (health.state == report::HealthSummary::State::unknown) {
    return;  // The resources may be running in another partition.
  }
  const report::ResourceTree tree = report::resource_tree(view.state);
  const auto add = [&](bool of_devices) {
    for (const report::ResourceEntry* unit : tree.units()) {
      if (unit->is_device == of_devices) {
        to.add({{"resource", unit->id}}, unit->is_down ? 1 : 0);
      }
    }
  };
  to.begin("mainstay_resource_down", "gauge", "Whether a resource should run but does not");
  add(false);
  to.begin(
      "mainstay_resource_degraded", "gauge",
      "Whether a running resource lacks an instance, has a broken replica or cannot fail over");
  for (const auto& [id, service] : view.health) {
    to.add({{"resource", id}}, service.condition() == forecast::Condition::degraded ? 1 : 0);
  }
  to.begin("mainstay_resource_flapping", "gauge",
           "Whether self-healing has counted a series of failures of a resource on some node");
  for (const auto& [name, is_flapping] : flapping_by_primitive(view)) {
    to.add({{"resource", name}}, is_flapping ? 1 : 0);
  }
  to.begin("mainstay_fence_device_down", "gauge", "Whether an enabled fence device is not started");
  add(true);
  add_details(to, view);
}

void add_collectors(Exposition& to, const std::vector<Collector>& collectors) {
  to.begin("ha_cluster_scrape_duration_seconds", "gauge", "Duration of a collector scrape.");
  for (const Collector& collector : collectors) {
    to.add({{"collector", collector.name}}, collector.seconds);
  }
  to.begin("ha_cluster_scrape_success", "gauge", "Whether a collector succeeded.");
  for (const Collector& collector : collectors) {
    to.add({{"collector", collector.name}}, collector.succeeded ? 1 : 0);
  }
}

}  // namespace mainstay::metrics
