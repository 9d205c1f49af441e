// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/health_summary.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/report/name_list.h"
#include "core/report/status/advice.h"

namespace mainstay::report {
namespace {

using model::ClusterState;
using model::Resource;
using model::Variant;

constexpr std::size_t kNamed = 3;

std::string listed(const Strings& names) {
  return listed_names(names, kNamed);
}

const char* is_or_are(const Strings& names) {
  return names.size() == 1 ? "is" : "are";
}

/// A clone or bundle serves as long as one instance does.
bool serves(const ClusterState& state, const Resource& resource) {
  return resource.children.empty()
             ? !resource.running_on.empty() && (!resource.failed || resource.failure_ignored)
             : std::any_of(resource.children.begin(), resource.children.end(),
                           [&](int child) { return serves(state, state.resource(child)); });
}

/// What people would miss: each member of a group, a clone or bundle as one.
struct Services {
  std::size_t wanted = 0;
  std::size_t disabled = 0;
  Strings down;
};

void add_services(const ClusterState& state, int index, Services& services) {
  const Resource& resource = state.resource(index);
  if (resource.removed) {
    return;
  }
  if (resource.variant == Variant::group) {
    for (const int child : resource.children) {
      add_services(state, child, services);
    }
  } else if (resource.target_role == model::Role::stopped) {
    ++services.disabled;
  } else {
    ++services.wanted;
    if (!serves(state, resource)) {
      services.down.push_back(resource.base);
    }
  }
}

std::string services_text(const Services& services) {
  const std::string disabled =
      services.disabled == 0 ? "" : formatted(", {} disabled", services.disabled);
  if (!services.down.empty()) {
    return formatted("{} {} down.", listed(services.down), is_or_are(services.down));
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
  Strings standby;
  std::size_t all = 0;
  for (const model::NodeState& node : view.state.nodes) {
    if (node.type != model::NodeType::member) {
      continue;
    }
    ++all;
    if (!node.online) {
      missing.push_back(node.name);
    } else if (node.standby) {
      standby.push_back(node.name);
    }
  }
  std::string text =
      formatted("{} of {} node{} online", all - missing.size(), all, all == 1 ? "" : "s");
  if (!fenced.empty()) {
    text += formatted("; {} {} being fenced", listed(fenced), is_or_are(fenced));
  } else if (!missing.empty()) {
    text += formatted("; {} {} offline", listed(missing), is_or_are(missing));
  }
  if (!standby.empty()) {
    text += formatted("; {} {} in standby", listed(standby), is_or_are(standby));
  }
  return text + ".";
}

/// Of the services that are down, or of all.
std::int64_t last_failure(const ClusterState& state, const Strings& down) {
  std::int64_t last = 0;
  for (const model::FailedOperation& failed : state.failed_operations) {
    const std::string& base = state.resource(failed.resource).base;
    if (std::find(down.begin(), down.end(), base) != down.end()) {
      last = std::max(last, failed.last_change);
    }
  }
  return last;
}

/// What has failed and runs again.
Strings recovered(const ClusterState& state) {
  Strings names;
  for (const model::FailedOperation& failed : state.failed_operations) {
    const std::string& base = state.resource(failed.resource).base;
    if (std::find(names.begin(), names.end(), base) == names.end()) {
      names.push_back(base);
    }
  }
  return names;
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

HealthSummary health_summary(const StatusView& view) {
  using State = HealthSummary::State;
  if (!view.cluster.connected || view.is_joining()) {
    return {State::unknown, formatted("{} {}.", view.cluster.self.name,
                                      view.cluster.connected ? "is joining the cluster"
                                                             : "is not connected to corosync")};
  }
  if (view.cluster.stale) {
    return {State::unknown,
            "corosync is not delivering messages, so the status may be out of date."};
  }
  Services services;
  for (const int index : view.state.top_level) {
    add_services(view.state, index, services);
  }
  Strings missing;
  const std::string hosts = hosts_text(view, missing);
  const bool down = !services.down.empty();
  HealthSummary verdict{State::fine, services_text(services),
                        last_failure(view.state, services.down)};
  const bool no_quorum =
      !view.cluster.view.quorate && view.state.options.quorum_policy != model::QuorumPolicy::ignore;
  if (no_quorum && !missing.empty() && down) {
    return {State::unknown, formatted("{} has no quorum and cannot reach {}. The state of "
                                      "resources outside this partition is unknown.",
                                      view.cluster.self.name, listed(missing))};
  }
  const std::string why = doing(view, down);
  if (!view.cluster.in_flight.empty() || !view.cluster.fencings.empty()) {
    verdict.state = State::busy;
    verdict.text += down ? " Recovery in progress." : " Actions in progress.";
  } else if (down) {
    verdict.state = State::down;
  } else if (no_quorum || !missing.empty() || !why.empty() || !advice(view).empty()) {
    verdict.state = State::noted;
  } else if (const Strings again = recovered(view.state); !again.empty()) {
    verdict.state = State::noted;
    verdict.text += formatted(" {} failed earlier.", listed(again));
  }
  verdict.text += why + (no_quorum ? " No quorum: " : " ") + hosts;
  return verdict;
}

}  // namespace mainstay::report
