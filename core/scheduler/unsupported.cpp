// SPDX-License-Identifier: Apache-2.0
// See unsupported.h.
#include "core/scheduler/unsupported.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/scheduler/read/lookup.h"

namespace mainstay::scheduler {
namespace {

bool is_unsupported(const model::Resource& resource) {
  return resource.is_remote || resource.variant == model::Variant::bundle;
}

bool is_within_unsupported(const model::ClusterState& state, int resource) {
  for (int index = resource; index >= 0; index = state.resources[at(index)].parent) {
    if (is_unsupported(state.resources[at(index)])) {
      return true;
    }
  }
  return false;
}

void ban_everywhere(model::ClusterState& state, int resource) {
  std::erase_if(state.locations, [&](const auto& other) { return other.resource == resource; });
  model::LocationConstraint ban{.id = "not-supported-by-this-version",
                                .resource = resource,
                                .discovery = "never",
                                .nodes = {}};
  for (int node = 0; node < static_cast<int>(state.nodes.size()); ++node) {
    ban.nodes.emplace_back(node, -model::kInfinity);
  }
  state.locations.push_back(std::move(ban));
}

/// No connection can be active, whatever an earlier release recorded. Its stop would fail, too.
void treat_as_stopped(model::ClusterState& state, int connection) {
  model::Resource& resource = state.resources[at(connection)];
  resource.role = resource.next_role = model::Role::stopped;
  resource.failed = resource.stop_if_failed = resource.start_pending = false;
  resource.running_on.clear();
  for (model::NodeState& node : state.nodes) {
    std::erase(node.running, connection);
  }
}

}  // namespace

std::optional<model::ClusterState> without_unsupported(const model::ClusterState& given) {
  if (std::none_of(given.resources.begin(), given.resources.end(), is_unsupported)) {
    return std::nullopt;
  }
  model::ClusterState state = given;
  for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
    const model::Resource& resource = state.resources[at(index)];
    if (!is_within_unsupported(state, index)) {
      continue;
    }
    ban_everywhere(state, index);
    if (resource.is_remote) {
      treat_as_stopped(state, index);
    }
    if (!resource.removed && !is_within_unsupported(state, resource.parent)) {
      state.problems.push_back(formatted(
          "{} is not started: some nodes run an earlier release that does not support remote "
          "nodes, guest nodes or bundles. Upgrade them",
          resource.id));
    }
  }
  for (model::NodeState& node : state.nodes) {
    if (node.type == model::NodeType::remote) {
      node.online = node.unclean = node.unseen = node.remote_requires_reset = false;
      node.fence_reason = {};
    }
  }
  return state;
}

}  // namespace mainstay::scheduler
