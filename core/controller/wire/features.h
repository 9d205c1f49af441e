// SPDX-License-Identifier: Apache-2.0
// The protocol levels of this release and of the previous one. A new message, a new field that
// matters, and any change to what all replicas compute are a Feature. The next release deletes
// these flags, and raises both levels.
#pragma once

#include <cstdint>

namespace mainstay::controller {

inline constexpr int kOldestLevel = 5;  ///< 0.5.0
inline constexpr int kLevel = 6;

enum class Feature : std::uint8_t {
  rising_level,        ///< a cluster keeps its level, and does not admit a node that lacks it
  effective_settings,  ///< replicas read settings as the scheduler does, in the time zone of the DC
  chosen_survivor,     ///< the sides of a fence race wait for different times
  data_records,        ///< a primary's node records the replicas that have its data
  device_checks,       ///< a power device that reports a running node as off is not used
  late_arrivals,       ///< the target of an unfinished migration is fenced after its source
  unseen_survivors,    ///< a majority also suspects a joiner of having survived fabric fencing
  stopped_devices,     ///< the fence devices of a node end with it, also in maintenance mode
  starts_by_hand,      ///< the end of maintenance mode probes the resources with guarded units
};

constexpr bool supports(int level, Feature /*feature*/) {
  return level >= kLevel;
}

}  // namespace mainstay::controller
