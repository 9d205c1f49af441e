// SPDX-License-Identifier: Apache-2.0
// Whether a node has the data that the primary of a replicated resource has acknowledged. The
// permanent node attributes with these values are the resource's data record.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/cluster_state.h"

namespace mainstay::model {

/// The ID of the primitive follows it.
inline constexpr std::string_view kDataStandingPrefix = "mainstay-data-";

enum class DataStanding : std::uint8_t {
  outdated,  ///< also a node that the record does not list
  accepted,  ///< outdated, but an administrator has accepted the loss
  current,   ///< a replica that was fit when the primary last worked
  primary,
  volatile_primary,  ///< a primary that loses acknowledged writes if its server crashes
};

constexpr bool is_last_primary(DataStanding standing) {
  return standing == DataStanding::primary || standing == DataStanding::volatile_primary;
}

std::string data_standing_attribute(std::string_view primitive);
std::string_view name_of(DataStanding standing);
DataStanding parse_data_standing(std::string_view text);
DataStanding data_standing(const NodeState& node, std::string_view primitive);

/// The primitives in `instance` whose records limit its promotion.
std::vector<std::string> recorded_primitives(const ClusterState& state, const Resource& instance);
/// Whether one of those records forbids a promotion on the node.
bool lacks_data(const NodeState& node, const std::vector<std::string>& recorded);
/// Whether one of them shows that the node loses data if its primary crashes.
bool is_volatile(const NodeState& node, const std::vector<std::string>& recorded);

}  // namespace mainstay::model
