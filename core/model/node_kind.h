// SPDX-License-Identifier: Apache-2.0
// The kinds of nodes that users see.
#pragma once

#include <cstdint>

#include "core/model/cluster_state.h"

namespace mainstay::model {

enum class NodeKind : std::uint8_t { cluster, remote, guest, bundle };

inline NodeKind node_kind(const ClusterState& state, const NodeState& node) {
  if (node.type == NodeType::member) {
    return NodeKind::cluster;
  }
  if (node.of_bundle) {
    return NodeKind::bundle;
  }
  const bool has_container =
      node.remote_resource >= 0 && state.resource(node.remote_resource).container_index >= 0;
  return has_container ? NodeKind::guest : NodeKind::remote;
}

inline const char* node_kind_text(NodeKind kind) {
  return kind == NodeKind::cluster  ? "cluster"
         : kind == NodeKind::remote ? "remote"
         : kind == NodeKind::guest  ? "guest"
                                    : "bundle";
}

/// Whether the node should be online: its connection and container exist and are enabled.
inline bool is_wanted_online(const ClusterState& state, const NodeState& node) {
  if (node.remote_resource < 0) {
    return node.type == NodeType::member;
  }
  for (int index : {node.remote_resource, state.resource(node.remote_resource).container_index}) {
    for (; index >= 0; index = state.resource(index).parent) {
      if (state.resource(index).removed || state.resource(index).target_role == Role::stopped) {
        return false;
      }
    }
  }
  return true;
}

/// Whether the resource is a bundle or a part of one.
inline bool is_bundled(const ClusterState& state, const Resource& resource) {
  return resource.variant == Variant::bundle ||
         (resource.parent >= 0 && is_bundled(state, state.resource(resource.parent)));
}

}  // namespace mainstay::model
