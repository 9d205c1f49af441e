// SPDX-License-Identifier: Apache-2.0
#include "core/model/data_standing.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mainstay::model {
namespace {

constexpr auto kStandingNames =
    std::to_array<std::string_view>({"outdated", "accepted", "current", "primary", "volatile"});

}  // namespace

std::string data_standing_attribute(std::string_view primitive) {
  return std::string(kDataStandingPrefix).append(primitive);
}

std::string_view name_of(DataStanding standing) {
  return kStandingNames.at(std::to_underlying(standing));
}

DataStanding parse_data_standing(std::string_view text) {
  const auto* const found = std::ranges::find(kStandingNames, text);
  return found == kStandingNames.end() ? DataStanding::outdated
                                       : static_cast<DataStanding>(found - kStandingNames.begin());
}

DataStanding data_standing(const NodeState& node, std::string_view primitive) {
  const auto found = node.attributes.find(data_standing_attribute(primitive));
  return found == node.attributes.end() ? DataStanding::outdated
                                        : parse_data_standing(found->second);
}

std::vector<std::string> recorded_primitives(const ClusterState& state, const Resource& instance) {
  std::vector<std::string> recorded;
  for (const int child : instance.children) {
    recorded.append_range(recorded_primitives(state, state.resource(child)));
  }
  const std::string name = data_standing_attribute(instance.base);
  const auto is_listed = [&](const NodeState& node) { return node.attributes.contains(name); };
  if (!instance.allows_data_loss && std::ranges::any_of(state.nodes, is_listed)) {
    recorded.push_back(instance.base);
  }
  return recorded;
}

bool lacks_data(const NodeState& node, const std::vector<std::string>& recorded) {
  return std::ranges::any_of(recorded, [&node](const std::string& primitive) {
    return data_standing(node, primitive) == DataStanding::outdated;
  });
}

bool is_volatile(const NodeState& node, const std::vector<std::string>& recorded) {
  return std::ranges::any_of(recorded, [&node](const std::string& primitive) {
    return data_standing(node, primitive) == DataStanding::volatile_primary;
  });
}

}  // namespace mainstay::model
