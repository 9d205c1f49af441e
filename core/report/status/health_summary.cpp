// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/health_summary.h"

#include <algorithm>
#include <array>
#include <set>

#include "core/base/format.h"
#include "core/model/node_kind.h"
#include "core/report/name_list.h"
#include "core/report/status/advice.h"
#include "core/report/status/healing_text.h"
#include "core/report/status/resource_tree.h"

namespace mainstay::report {
namespace {

using model::ClusterState;

constexpr std::size_t kNamed = 3;

std::string listed(const Strings& names) {
  return listed_names(names, kNamed);
}

const char* is_or_are(const Strings& names) {
  return names.size() == 1 ? "is" : "are";
}

/// " VIP and Web are down.", or nothing without names.
std::string statement(const Strings& names, const char* predicate) {
  return names.empty() ? "" : formatted(" {} {} {}.", listed(names), is_or_are(names), predicate);
}

/// Fence devices are not services, because the cluster can use a device that is not started.
struct Services {
  std::size_t wanted = 0;
  std::size_t disabled = 0;
  Strings down;
  Strings not_promoted;
  Strings left_behind;
  Strings unmanaged;
  Strings stopped_devices;

  std::size_t unavailable() const { return down.size() + not_promoted.size() + left_behind.size(); }
};

Services services_of(const ResourceTree& tree) {
  Services services;
  for (const ResourceEntry* unit : tree.units()) {
    if (unit->is_device) {
      if (unit->is_down) {
        services.stopped_devices.push_back(unit->id);
      }
      continue;
    }
    ++(unit->is_enabled && unit->state != RunState::disabled ? services.wanted : services.disabled);
    if (unit->is_left_behind) {
      services.left_behind.push_back(unit->id);
    } else if (unit->is_down) {
      (unit->state == RunState::not_promoted ? services.not_promoted : services.down)
          .push_back(unit->id);
    } else if (!unit->is_managed && unit->is_enabled) {
      services.unmanaged.push_back(unit->id);
    }
  }
  return services;
}

std::string services_text(const Services& services) {
  const std::string disabled =
      services.disabled == 0 ? "" : formatted(", {} disabled", services.disabled);
  const std::string outages =
      statement(services.down, "down") + statement(services.not_promoted, "not promoted") +
      statement(services.left_behind, "in an unknown state on an offline node");
  if (!outages.empty()) {
    return outages.substr(1);
  }
  if (services.wanted == 0) {
    return services.disabled == 0 ? "No resources are configured." : "All resources are disabled.";
  }
  return formatted("{} resource{} running{}.", services.wanted, services.wanted == 1 ? "" : "s",
                   disabled);
}

/// "2 of 3 nodes online; node3 is offline."
std::string hosts_text(const StatusView& view, Strings& missing) {
  Strings fenced;
  for (const fencing::Fencing& fencing : view.cluster.fencings) {
    fenced.push_back(fencing.target);
  }
  Strings absent;
  Strings pending;
  Strings standby;
  Strings maintenance;
  std::size_t all = 0;
  for (const model::NodeState& node : view.state.nodes) {
    if (node.of_bundle || !model::is_wanted_online(view.state, node)) {
      continue;
    }
    ++all;
    if (node.online && node.absent) {
      absent.push_back(node.name);
    } else if (node.online && node.pending) {
      pending.push_back(node.name);
    }
    if (!node.online) {
      missing.push_back(node.name);
    } else if (node.maintenance) {
      maintenance.push_back(node.name);
    } else if (node.standby) {
      standby.push_back(node.name);
    }
  }
  std::string text =
      formatted("{} of {} node{} online", all - missing.size() - absent.size() - pending.size(),
                all, all == 1 ? "" : "s");
  if (!fenced.empty()) {
    text += formatted("; {} {} being fenced", listed(fenced), is_or_are(fenced));
  } else if (!missing.empty()) {
    text += formatted("; {} {} offline", listed(missing), is_or_are(missing));
  }
  if (!absent.empty()) {
    text += formatted("; {} {} unreachable", listed(absent), is_or_are(absent));
  }
  if (!pending.empty()) {
    text += formatted("; {} {} pending", listed(pending), is_or_are(pending));
  }
  if (!standby.empty()) {
    text += formatted("; {} {} in standby", listed(standby), is_or_are(standby));
  }
  if (!maintenance.empty()) {
    text += formatted("; {} {} in maintenance mode", listed(maintenance), is_or_are(maintenance));
  }
  return text + ".";
}

/// Of the services that are down, or of all.
std::int64_t last_failure(const ClusterState& state, const Strings& down) {
  const std::set<std::string_view> names(down.begin(), down.end());
  std::int64_t last = 0;
  for (const model::FailedOperation& failed : state.failed_operations) {
    const std::string& base = state.resource(failed.resource).base;
    if (names.contains(base)) {
      last = std::max(last, failed.last_change);
    }
  }
  return last;
}

/// The resources that have failed and run again.
Strings recovered(const StatusView& view) {
  std::set<std::string> names;
  for (const model::FailedOperation& failed : view.state.failed_operations) {
    const model::Resource& resource = view.state.resource(failed.resource);
    if (!is_dormant(site_of(view.healing, resource, failed.node))) {
      names.insert(resource.base);
    }
  }
  return {names.begin(), names.end()};
}

/// The conditions that reduce the protection of running resources, as sentences.
std::string weaknesses(const StatusView& view, const Services& services) {
  const Strings failed = recovered(view);
  std::string text = failed.empty() ? "" : formatted(" {} failed earlier.", listed(failed));
  text += view.state.options.maintenance_mode ? "" : statement(services.unmanaged, "unmanaged");
  text += statement(services.stopped_devices, "stopped, so fencing may fail");
  for (const auto& [device, node] : view.distrusted_devices) {
    text += formatted(" {} cannot fence {}.", device, node);
  }
  return text + (view.cluster.blocked.empty() ? "" : " Some actions are blocked.");
}

std::string degradations_text(const forecast::Health& health) {
  Strings incomplete;
  Strings exposed;
  Strings broken;
  for (const std::string& id : forecast::services_in(health, forecast::Condition::degraded)) {
    if (!health.at(id).broken.empty()) {
      broken.push_back(id);
    }
    if (health.at(id).lacks_instance()) {
      incomplete.push_back(id);
    }
    if (health.at(id).obstacle != forecast::Obstacle::none) {
      exposed.push_back(id);
    }
  }
  return (broken.empty() ? "" : formatted(" A replica of {} is broken.", listed(broken))) +
         statement(incomplete, "missing an instance") +
         (exposed.empty() ? "" : formatted(" {} cannot fail over.", listed(exposed)));
}

/// An action on an absent node, or of its connection, waits without a time limit.
bool is_making_progress(const StatusView& view) {
  const auto can_end = [&](const std::string& action) {
    return std::ranges::none_of(view.state.nodes, [&](const model::NodeState& node) {
      return node.absent && (action + " ").find(" " + node.name + " ") != std::string::npos;
    });
  };
  return !view.cluster.fencings.empty() || std::ranges::any_of(view.cluster.in_flight, can_end);
}

bool is_reachable(const model::NodeState& node) {
  return node.online && !node.absent && !node.pending;
}

bool has_restricted_node(const ClusterState& state) {
  return std::ranges::any_of(
      state.nodes, [](const model::NodeState& node) { return node.standby || node.maintenance; });
}

/// Why the cluster leaves what is down alone, where it does so with all; else what it does.
std::string doing(const StatusView& view, bool down) {
  if (view.state.options.maintenance_mode) {
    return " The cluster is in maintenance mode; all resources are unmanaged.";
  }
  if (!down) {
    return "";
  }
  if (view.state.options.stop_all_resources) {
    return " All resources are kept stopped (stop-all-resources).";
  }
  if (view.state.options.lacks_fencing()) {
    return " No resource can start until a fence device is configured or stonith-enabled is false.";
  }
  return "";
}

}  // namespace

const char* state_text(HealthSummary::State state) {
  switch (state) {
    case HealthSummary::State::fine:
      return "fine";
    case HealthSummary::State::noted:
      return "noted";
    case HealthSummary::State::busy:
      return "busy";
    case HealthSummary::State::down:
      return "down";
    case HealthSummary::State::unknown:
      return "unknown";
  }
  return "unknown";
}

const char* level_text(HealthSummary::Level level) {
  constexpr std::array kNames = {"OK", "WARNING", "CRITICAL", "UNKNOWN"};
  return kNames.at(static_cast<std::size_t>(level));
}

HealthSummary health_summary(const StatusView& view) {
  using State = HealthSummary::State;
  using Level = HealthSummary::Level;
  const std::string& self = view.cluster.self.name;
  if (!view.cluster.connected) {
    return {State::unknown, Level::critical, self + " is not connected to corosync."};
  }
  if (view.is_joining()) {
    return {State::unknown, Level::unknown, self + " is joining the cluster."};
  }
  if (view.cluster.stale) {
    return {State::unknown, Level::critical,
            "corosync is not delivering messages, so the status may be out of date."};
  }
  if (view.state.nodes.empty()) {
    return {State::unknown, Level::unknown, "No nodes are configured, or the ACLs hide them."};
  }
  const Services services = services_of(resource_tree(view.state));
  Strings missing;
  const std::string hosts = hosts_text(view, missing);
  const bool down = services.unavailable() > 0;
  const bool no_quorum =
      !view.cluster.view.quorate && view.state.options.quorum_policy != model::QuorumPolicy::ignore;
  if (no_quorum && !missing.empty() && down) {
    return {State::unknown, Level::critical,
            formatted("{} has no quorum and cannot reach {}. The state of "
                      "resources outside this partition is unknown.",
                      self, listed(missing))};
  }
  HealthSummary verdict{State::fine, Level::ok, services_text(services),
                        last_failure(view.state, services.down)};
  const std::string details = (down ? "" : weaknesses(view, services)) + doing(view, down);
  if (down || no_quorum || std::ranges::any_of(view.state.nodes, &model::NodeState::unclean)) {
    verdict.state = down ? State::down : State::noted;
    verdict.level = Level::critical;
  } else if (!missing.empty() || !details.empty() || has_restricted_node(view.state) ||
             std::ranges::any_of(advice(view), &Advice::raises_level)) {
    verdict.state = State::noted;
    verdict.level = Level::warning;
  }
  verdict.text += degradations_text(view.health);
  if (is_making_progress(view)) {
    verdict.state = State::busy;
    verdict.text += down ? " Recovery in progress." : " Actions in progress.";
  }
  verdict.text += details + (no_quorum ? " No quorum: " : " ") + hosts;
  return verdict;
}

std::string health_line(const HealthSummary& health) {
  return formatted("{} - {}", level_text(health.level), health.text);
}

std::string performance_data(const StatusView& view) {
  const Services services = services_of(resource_tree(view.state));
  return formatted(
      "nodes_online={};;;0;{} resources_down={};;;0;{} failed_actions={};;;0 "
      "resources_degraded={};;;0;{}",
      std::ranges::count_if(view.state.nodes, is_reachable), view.state.nodes.size(),
      services.unavailable(), services.wanted, view.state.failed_operations.size(),
      forecast::services_in(view.health, forecast::Condition::degraded).size(), services.wanted);
}

}  // namespace mainstay::report
