// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/fencing_faults.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/fencing/choice.h"
#include "core/fencing/fencing_config.h"
#include "core/forecast/fencing_forecast.h"
#include "core/model/operation_codes.h"
#include "core/scheduler/read/digests.h"

namespace mainstay::forecast {
namespace {

using fencing::Device;
using fencing::FencingConfig;

Strings members_of(const model::ClusterState& state) {
  Strings names;
  for (const model::NodeState& node : state.nodes) {
    if (node.type == model::NodeType::member) {
      names.push_back(node.name);
    }
  }
  return names;
}

/// Of the device that is tried first, even if it is first queried for its targets.
std::string delay_of(const FencingConfig& config, const std::string& node) {
  const fencing::Fencing trial{.id = {}, .target = node, .action = "off"};
  const fencing::Next first = fencing::next(trial, config, 0);
  const auto* attempt = std::get_if<fencing::Attempt>(&first);
  if (attempt == nullptr) {
    return "none";
  }
  for (const Device& device : config.devices) {
    if (device.id == attempt->device) {
      const auto own = device.parameters.find("delay");  // The agent waits for this itself.
      const Duration delay = fencing::delay_of(device, node, trial.action, 0) +
                             cib::parse_duration(own == device.parameters.end() ? "0" : own->second)
                                 .value_or(Duration{0});
      return device.parameters.contains("pcmk_delay_max") ? "random of " + node
                                                          : std::to_string(delay.count());
    }
  }
  return "none";
}

/// Two that lose sight of each other begin at the same moment.
bool may_both_die(const std::vector<FencingConfig>& config, const Strings& nodes,
                  const model::ClusterState& state) {
  const bool has_priorities = std::ranges::any_of(
      state.resources, [](const model::Resource& resource) { return resource.priority != 0; });
  const bool is_delayed = state.options.priority_fencing_delay > Duration{0} && has_priorities;
  return nodes.size() == 2 && state.options.have_fencing_device && !is_delayed &&
         delay_of(config[0], nodes[0]) == delay_of(config[1], nodes[1]);
}

bool has_worked(const model::ClusterState& state, const model::Resource& device) {
  for (int node = 0; node < static_cast<int>(state.nodes.size()); ++node) {
    for (const model::HistoryResource& history :
         state.nodes[static_cast<std::size_t>(node)].history) {
      if (history.id != device.base) {
        continue;
      }
      for (const model::HistoryEntry& entry : history.entries) {
        const bool used = entry.task == "start" || entry.task == "monitor";
        if (used && entry.rc == model::kOcfOk &&
            scheduler::compare_digests(state, device, node, entry) ==
                scheduler::DigestMatch::same) {
          return true;
        }
      }
    }
  }
  return false;
}

}  // namespace

Strings untried_devices(const model::ClusterState& state) {
  Strings untried;
  for (const model::Resource& resource : state.resources) {
    if (resource.agent.standard == "stonith" && resource.variant == model::Variant::primitive &&
        !resource.removed && !has_worked(state, resource) &&
        !std::ranges::contains(untried, resource.base)) {
      untried.push_back(resource.base);
    }
  }
  return untried;
}

Strings unfenceable_nodes(const cib::Document& cib, const model::ClusterState& state) {
  if (!state.options.fencing_enabled || state.options.lacks_fencing()) {
    return {};
  }
  Strings faults;
  const auto add = [&faults](const FencingForecast& forecast) {
    const auto& [impossible, doubtful] = forecast;
    if (!impossible.empty() || !doubtful.empty()) {
      faults.push_back(formatted("{}{}. If that node is lost, its resources cannot fail over",
                                 impossible, doubtful));
    }
  };
  for (const std::string& node : members_of(state)) {
    add(forecast_fencing(cib, state, node, fencing::Places::all));
  }
  for (const auto& [node, forecast] : forecast_remote_fencing(cib, state)) {
    add(forecast);
  }
  return faults;
}

Strings fencing_faults(const cib::Document& cib, const model::ClusterState& state) {
  if (!state.options.fencing_enabled || state.options.lacks_fencing()) {
    return {};
  }
  Strings faults = unfenceable_nodes(cib, state);
  const Strings nodes = members_of(state);
  std::vector<FencingConfig> config;
  for (const std::string& node : nodes) {
    config.push_back(fencing::config_of(cib, state, node, fencing::Places::all));
  }
  if (faults.empty() && may_both_die(config, nodes, state)) {
    faults.push_back(
        formatted("{0} and {1} can fence each other at the same time in a network partition (fence "
                  "race). Set pcmk_delay_base on the device that fences the node that should "
                  "survive, or set priority-fencing-delay and give a resource a priority",
                  nodes[0], nodes[1]));
  }
  for (const pugi::xml_node& level :
       cib.root().child("configuration").child("fencing-topology").children()) {
    const std::string target = level.attribute("target").value();
    const auto is_target = [&](const model::NodeState& node) {
      return fencing::is_same_node(node.name, target);
    };
    if (!target.empty() && std::ranges::none_of(state.nodes, is_target)) {
      faults.push_back(formatted("fencing level {} targets {}, which is not a cluster node",
                                 level.attribute("index").value(), target));
    }
  }
  const std::vector<Device> devices = config.empty() ? std::vector<Device>() : config[0].devices;
  for (const Device& device : devices) {
    const auto method = device.parameters.find("method");
    if (method != device.parameters.end() && method->second == "cycle") {
      faults.push_back(device.id +
                       " has method=cycle, so its agent reports success without verifying that the "
                       "node was powered off. Use method=onoff");
    }
  }
  return faults;
}

}  // namespace mainstay::forecast
