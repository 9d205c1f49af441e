// SPDX-License-Identifier: Apache-2.0
// Finding things in a cluster's state, for all rooms.
#pragma once

#include <cstddef>
#include <string_view>

#include "core/model/cluster_state.h"

namespace mainstay::scheduler {

/// The number of a node or resource as containers want it.
constexpr std::size_t at(int index) {
  return static_cast<std::size_t>(index);
}

/// Orders node names and attribute values, in which case is not significant.
struct LessIgnoringCase {
  bool operator()(std::string_view a, std::string_view b) const;
};

/// The outermost resource that holds this one, or itself; but a bundle does not count: what is in
/// it stands for itself.
inline int top_below_bundle(const model::ClusterState& state, int index) {
  for (int up = state.resources[at(index)].parent;
       up >= 0 && state.resources[at(up)].variant != model::Variant::bundle;
       up = state.resources[at(up)].parent) {
    index = up;
  }
  return index;
}

/// Whether it or a member is blocked.
bool any_blocked(const model::ClusterState& state, int resource);
/// Whether a node is a guest: a remote node in a container that the cluster manages.
bool is_guest(const model::ClusterState& state, int node);
/// The connection to the remote node that a container is, or holds; -1: none.
int connection_of_container(const model::ClusterState& state, int container);
/// Whether it is configured to run within a guest: on that node, wherever the container is.
bool is_inside_guest(const model::ClusterState& state, int index);
/// Whether what has a container must be on the same node: a bundle's connection only should.
bool must_be_with_container(const model::ClusterState& state, int index);

}  // namespace mainstay::scheduler
