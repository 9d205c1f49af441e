// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/elections.h"

#include <string>

#include "core/forecast/xml_edits.h"

namespace mainstay::forecast {
namespace {

/// Its monitor chooses the server with the most transactions, as soon as no node has a score.
bool elects_on_demand(const model::Resource& instance) {
  return instance.agent.provider == "heartbeat" && instance.agent.type == "mariadb";
}

/// Null if no election is due.
const model::Resource* winner_in(const model::ClusterState& state, const model::Resource& clone) {
  const model::Resource* winner = nullptr;
  for (const int index : clone.children) {
    const model::Resource& instance = state.resource(index);
    if (!elects_on_demand(instance) || instance.running_on.empty() || instance.failed) {
      continue;
    }
    const model::NodeState& node =
        state.nodes[static_cast<std::size_t>(instance.running_on.front())];
    if (node.attributes.contains("master-" + instance.base)) {
      return nullptr;
    }
    winner = &instance;
  }
  return winner;
}

}  // namespace

bool awaits_all_instances(const model::ClusterState& state, const model::Resource& instance,
                          const model::PrivateAttributes& attributes) {
  if (!elects_on_demand(instance) || instance.running_on.empty() ||
      winner_in(state, state.resource(instance.parent)) == nullptr) {
    return false;
  }
  const auto own =
      attributes.find(state.nodes[static_cast<std::size_t>(instance.running_on.front())].name);
  return own != attributes.end() &&
         own->second.contains(instance.base + "-waiting-for-first-master");
}

bool assume_elections(pugi::xml_node cib, const model::ClusterState& state) {
  bool is_changed = false;
  for (const model::Resource& clone : state.resources) {
    const model::Resource* winner = clone.promotable ? winner_in(state, clone) : nullptr;
    if (winner == nullptr) {
      continue;
    }
    const std::string& name =
        state.nodes[static_cast<std::size_t>(winner->running_on.front())].name;
    const pugi::xml_node node =
        cib.child("status").find_child_by_attribute("node_state", "uname", name.c_str());
    set_pair(child_of(child_of(node, "transient_attributes"), "instance_attributes"),
             "master-" + winner->base, "100");
    is_changed = true;
  }
  return is_changed;
}

}  // namespace mainstay::forecast
