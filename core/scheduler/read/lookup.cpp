// SPDX-License-Identifier: Apache-2.0
#include "core/scheduler/read/lookup.h"

#include <strings.h>

#include <algorithm>

namespace mainstay::scheduler {

bool LessIgnoringCase::operator()(std::string_view a, std::string_view b) const {
  return a.size() != b.size() ? a.size() < b.size()
                              : !a.empty() && ::strncasecmp(a.data(), b.data(), a.size()) < 0;
}

bool any_blocked(const model::ClusterState& state, int resource) {
  const model::Resource& it = state.resources[at(resource)];
  return it.blocked || std::any_of(it.children.begin(), it.children.end(),
                                   [&](int child) { return any_blocked(state, child); });
}

bool is_guest(const model::ClusterState& state, int node) {
  const int connection = state.nodes[at(node)].remote_resource;
  return connection >= 0 && state.resources[at(connection)].container_index >= 0;
}

int connection_of_container(const model::ClusterState& state, int container) {
  if (state.resources[at(container)].is_remote) {
    return container;
  }
  for (const int filler : state.resources[at(container)].fillers) {
    if (state.resources[at(filler)].is_remote) {
      return filler;
    }
  }
  return -1;
}

bool is_inside_guest(const model::ClusterState& state, int index) {
  const model::Resource& resource = state.resources[at(index)];
  return !resource.is_remote && resource.container_index >= 0 &&
         connection_of_container(state, resource.container_index) >= 0;
}

bool must_be_with_container(const model::ClusterState& state, int index) {
  return !state.resources[at(index)].container_nested && !is_inside_guest(state, index);
}

}  // namespace mainstay::scheduler
