// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/steadiness.h"

#include <map>
#include <ranges>

#include "core/base/format.h"
#include "core/cib/value_kind.h"

namespace mainstay::forecast {
namespace {

/// The start of the other agents has a result that cannot end by itself.
bool may_run_process(const model::AgentName& agent) {
  return agent.standard != "stonith" &&
         !(agent.standard == "ocf" &&
           cib::is_one_of(agent.type,
                          {"attribute", "Delay", "Dummy", "ethmonitor", "exportfs", "Filesystem",
                           "ifspeed", "IPaddr", "IPaddr2", "IPsrcaddr", "LVM-activate", "ping",
                           "portblock", "remote", "Route", "Stateful", "symlink", "SysInfo"}));
}

bool is_among(const model::ClusterState& state, int resource, const std::set<std::string>& ids) {
  return resource >= 0 && (ids.contains(state.resource(resource).base) ||
                           is_among(state, state.resource(resource).parent, ids));
}

}  // namespace

Steadiness steadiness_of(const model::ClusterState& state, const std::set<std::string>& ids) {
  Steadiness steadiness;
  std::map<int, bool> has_primary;  // by clone
  for (int at = 0; at < std::ssize(state.resources); ++at) {
    const model::Resource& resource = state.resource(at);
    if (resource.variant != model::Variant::primitive || resource.running_on.empty()) {
      continue;
    }
    if (const int top = state.top_of(at);
        state.resource(top).promotable && resource.managed && !resource.failed &&
        resource.target_role != model::Role::unpromoted && may_run_process(resource.agent)) {
      has_primary[top] = has_primary[top] || resource.role == model::Role::promoted;
    }
    if (may_run_process(resource.agent) && is_among(state, at, ids)) {
      for (const int node : resource.running_on) {
        steadiness.processes +=
            formatted("{} {} {} {};", resource.base, node, resource.failed,
                      state.nodes[static_cast<std::size_t>(node)].failures_of(at));
      }
    }
  }
  steadiness.awaits_primary = std::ranges::contains(has_primary | std::views::values, false);
  return steadiness;
}

}  // namespace mainstay::forecast
