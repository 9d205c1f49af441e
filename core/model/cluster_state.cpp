// SPDX-License-Identifier: Apache-2.0
#include "core/model/cluster_state.h"

#include <algorithm>
#include <numeric>

namespace mainstay::model {
namespace {

template <typename T>
std::vector<int> sorted_by_name(const std::vector<T>& items, std::string T::*name) {
  std::vector<int> order(items.size());
  std::iota(order.begin(), order.end(), 0);
  std::stable_sort(order.begin(), order.end(), [&](int a, int b) {
    return items[static_cast<std::size_t>(a)].*name < items[static_cast<std::size_t>(b)].*name;
  });
  return order;
}

template <typename T>
int first_with_name(const std::vector<T>& items, const std::vector<int>& order,
                    std::string T::*name, std::string_view wanted) {
  const auto found = std::partition_point(order.begin(), order.end(), [&](int index) {
    return items[static_cast<std::size_t>(index)].*name < wanted;
  });
  if (found != order.end() && items[static_cast<std::size_t>(*found)].*name == wanted) {
    return *found;
  }
  for (std::size_t index = order.size(); index < items.size(); ++index) {
    if (items[index].*name == wanted) {
      return static_cast<int>(index);
    }
  }
  return -1;
}

}  // namespace

void ClusterState::index_names() {
  resources_by_id = sorted_by_name(resources, &Resource::id);
  nodes_by_name = sorted_by_name(nodes, &NodeState::name);
}

int ClusterState::find_resource(const std::string& id) const {
  return first_with_name(resources, resources_by_id, &Resource::id, id);
}

int ClusterState::find_node(std::string_view name_or_id) const {
  const int named = first_with_name(nodes, nodes_by_name, &NodeState::name, name_or_id);
  return named >= 0 ? named : first_with_name(nodes, {}, &NodeState::id, name_or_id);
}

int ClusterState::top_of(int resource) const {
  while (resources[static_cast<std::size_t>(resource)].parent >= 0) {
    resource = resources[static_cast<std::size_t>(resource)].parent;
  }
  return resource;
}

}  // namespace mainstay::model
