// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/fencing_forecast.h"

#include <algorithm>
#include <map>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/format.h"
#include "core/fencing/choice.h"
#include "core/model/node_kind.h"

namespace mainstay::forecast {
namespace {

/// Why the attempt's device has failed on the attempt's node; empty if it has not, or runs again.
std::string last_device_failure(const model::ClusterState& state, const fencing::Attempt& attempt) {
  const int node = state.find_node(attempt.executor);
  for (const model::FailedOperation& failed : state.failed_operations) {
    if (failed.resource < 0 || failed.node != node || attempt.kind != fencing::DeviceKind::agent) {
      continue;
    }
    const model::Resource& device = state.resources[static_cast<std::size_t>(failed.resource)];
    const bool has_recovered = !device.failed && std::ranges::contains(device.running_on, node);
    if (device.base == attempt.device && !has_recovered) {
      return formatted("its last {} failed{}", failed.task,
                       failed.exit_reason.empty() ? "" : " (" + failed.exit_reason + ")");
    }
  }
  // A restart of mainstayd erases the failed action, but keeps the fail count.
  const int index = node < 0 ? -1 : state.find_resource(attempt.device);
  const bool is_banned = index >= 0 && state.nodes[static_cast<std::size_t>(node)].failures_of(
                                           index) >= model::kInfinity;
  return is_banned ? "its last start failed" : "";
}

/// Why a fencing operation fails; empty if it succeeds. fencing::next limits the attempts.
std::string play_fencing(const model::ClusterState& state, const fencing::FencingConfig& config,
                         const std::string& node, bool with_known_failures) {
  fencing::Fencing trial{.id = {}, .target = node, .action = state.options.fencing_action};
  for (;;) {
    fencing::Next next = fencing::next(trial, config, 0);
    auto* const attempt = std::get_if<fencing::Attempt>(&next);
    if (attempt == nullptr) {
      const auto* const failed = std::get_if<fencing::Failed>(&next);
      return failed == nullptr ? "" : failed->reason;
    }
    attempt->reason = with_known_failures ? last_device_failure(state, *attempt) : "";
    attempt->outcome =
        attempt->reason.empty() ? fencing::Outcome::succeeded : fencing::Outcome::failed;
    trial.attempts.push_back(std::move(*attempt));
  }
}

/// Unfencing has the same kind of action, for a node that is a clean member.
std::vector<model::GraphAction> fencing_actions(const model::TransitionGraph& graph,
                                                const model::ClusterState& state) {
  std::vector<model::GraphAction> actions;
  for (const model::GraphAction& action : graph.actions) {
    const int node = action.kind == model::ActionKind::fence ? state.find_node(action.node) : -1;
    if (node >= 0 && action.runnable && state.nodes[static_cast<std::size_t>(node)].unclean) {
      actions.push_back(action);
    }
  }
  return actions;
}

}  // namespace

FencingForecast forecast_fencing(const cib::Document& cib, const model::ClusterState& state,
                                 const std::string& node, fencing::Places places) {
  const fencing::FencingConfig config = fencing::config_of(cib, state, node, places);
  std::string impossible = play_fencing(state, config, node, false);
  if (impossible.empty()) {
    const std::string failures = play_fencing(state, config, node, true);
    return {.impossible = {},
            .doubtful = failures.empty()
                            ? ""
                            : formatted("fencing {} is likely to fail: {}", node, failures)};
  }
  if (state.options.have_watchdog && fencing::watchdog_in(config) == nullptr) {
    impossible +=
        ". Watchdog fencing requires `watchdog` in the node's mainstay.conf, and a "
        "stonith-watchdog-timeout of at least twice its watchdog-timeout";
  }
  return {.impossible = std::move(impossible), .doubtful = {}};
}

Strings forecast_fencings(const model::TransitionGraph& graph, const cib::Document& cib,
                          const model::ClusterState& state, planner::Fencings& fencings) {
  Strings warnings;
  for (const model::GraphAction& fence : fencing_actions(graph, state)) {
    const auto [impossible, doubtful] =
        forecast_fencing(cib, state, fence.node, fencing::Places::online);
    if (!impossible.empty()) {
      fencings.awaited[fence.node] = impossible;
    }
    if (!impossible.empty() || !doubtful.empty()) {
      warnings.push_back(
          formatted("{0}{1}. Without fencing, the resources of {2} stay blocked until you power "
                    "off the node and run: mainstay stonith confirm {2}",
                    impossible, doubtful, fence.node));
    }
  }
  return warnings;
}

std::map<std::string, FencingForecast> forecast_remote_fencing(const cib::Document& cib,
                                                               const model::ClusterState& state) {
  constexpr std::size_t kExact = 32;
  std::map<std::string, FencingForecast> forecasts;
  std::vector<fencing::Device> devices;
  for (const model::NodeState& node : state.nodes) {
    if (model::node_kind(state, node) != model::NodeKind::remote ||
        !model::is_wanted_online(state, node)) {
      continue;
    }
    if (forecasts.size() == kExact) {
      devices = fencing::config_of(cib, state, node.name, fencing::Places::all).devices;
    }
    const bool is_covered = std::ranges::any_of(devices, [&](const fencing::Device& device) {
      return device.kind == fencing::DeviceKind::agent && !device.places.empty() &&
             (!fencing::query_of(device).empty() || fencing::can_fence(device, node.name));
    });
    forecasts[node.name] = is_covered || !state.options.fencing_enabled
                               ? FencingForecast()
                               : forecast_fencing(cib, state, node.name, fencing::Places::all);
  }
  return forecasts;
}

}  // namespace mainstay::forecast
