// SPDX-License-Identifier: Apache-2.0
#include "core/healing/interruptions.h"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>

#include "core/model/setback.h"

namespace mainstay::healing {
namespace {

using model::ClusterState;

/// The agents that only provide an address or storage for another resource.
constexpr auto kSupportingAgents = std::to_array<std::string_view>(
    {"Filesystem", "IPaddr", "IPaddr2", "IPsrcaddr", "IPv6addr", "LVM", "LVM-activate", "Route",
     "SendArp", "aws-vpc-move-ip", "awseip", "awsvip", "azure-lb", "drbd", "gcp-vpc-move-route",
     "gcp-vpc-move-vip"});

bool is_disruptive(const model::GraphAction& action) {
  return action.runnable &&
         (action.kind == model::ActionKind::fence ||
          (action.kind == model::ActionKind::resource && is_withdrawal(action.task)));
}

/// The outermost resources of the services that are down, and all with which they are colocated.
std::set<int> parts_of_down_services(const ClusterState& state, const std::vector<Site>& sites) {
  std::vector<int> open;
  for (const Site& site : sites) {
    if (site.is_down) {
      open.push_back(state.top_of(site.instance));
    }
  }
  std::map<int, std::vector<int>> primaries;
  for (const model::ColocationConstraint& each : state.colocations) {
    if (!open.empty() && each.score > 0 && each.dependent >= 0 && each.primary >= 0) {
      primaries[state.top_of(each.dependent)].push_back(state.top_of(each.primary));
    }
  }
  std::set<int> parts;
  while (!open.empty()) {
    const int top = open.back();
    open.pop_back();
    if (parts.insert(top).second) {
      open.insert(open.end(), primaries[top].begin(), primaries[top].end());
    }
  }
  return parts;
}

}  // namespace

Interruptions::Interruptions(const ClusterState& state, const model::TransitionGraph& graph,
                             const std::vector<Site>& sites) {
  for (const model::GraphAction& action : graph.actions) {
    if (is_disruptive(action)) {
      planned_.emplace(action.task.name(), action.resource, action.node);
    }
  }
  const std::set<int> down = parts_of_down_services(state, sites);
  for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
    const model::Resource& resource = state.resource(index);
    const std::string& name = resource.name_in_history();
    const bool is_idle = down.contains(state.top_of(index)) &&
                         std::ranges::count(kSupportingAgents, resource.agent.type) > 0;
    for (const int node : resource.running_on) {
      if (resource.failed || is_idle || resource.agent.standard == "stonith" ||
          state.node(node).attributes.contains(model::outage_attribute(name))) {
        expendable_.emplace(name, state.node(node).name);
      }
    }
  }
}

std::string Interruptions::first_in(const model::TransitionGraph& other) const {
  const auto found = std::ranges::find_if(other.actions, [this](const model::GraphAction& action) {
    return is_disruptive(action) && !expendable_.contains({action.resource, action.node}) &&
           !planned_.contains({action.task.name(), action.resource, action.node});
  });
  if (found == other.actions.end()) {
    return "";
  }
  return found->kind == model::ActionKind::fence ? found->node : found->resource;
}

}  // namespace mainstay::healing
