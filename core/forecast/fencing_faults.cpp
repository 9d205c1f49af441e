// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/fencing_faults.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/fencing/fencing_config.h"
#include "core/forecast/fencing_forecast.h"
#include "core/model/operation_codes.h"
#include "core/scheduler/read/digests.h"

namespace mainstay::forecast {
namespace {

Strings members_of(const model::ClusterState& state) {
  Strings names;
  for (const model::NodeState& node : state.nodes) {
    if (node.type == model::NodeType::member) {
      names.push_back(node.name);
    }
  }
  return names;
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
  return faults;
}

}  // namespace mainstay::forecast
