// SPDX-License-Identifier: Apache-2.0
// The guard of a unit is a condition: the node has a record that one of the unit's resources is
// started, or a permit for a start by hand. A reboot removes both. mainstay-guard keeps the list of
// the guarded units, and mainstay-generator writes their drop-ins. Without these programs, no unit
// is guarded. Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "core/base/saved_state.h"

namespace mainstay::daemon {

/// The resources of each unit.
using GuardedUnits = std::map<std::string, std::set<std::string>>;

inline constexpr std::size_t kMaxGuardedUnits = 16UL << 20U;  ///< bytes of the list
/// The generator's copy of the list, among the early units. It shows what systemd has read.
inline constexpr const char* kLoadedGuards = ".mainstay-guarded-units";

/// A line has a unit and one of its resources.
GuardedUnits parse_guarded_units(std::string_view lines);
std::string text_of(const GuardedUnits& units);

/// The properties that complete() needs, for `systemctl show`.
inline constexpr const char* kGuardProperties =
    "--property=Id,Before,Wants,Requires,ConsistsOf,BoundBy";

/// Resolves aliases, adds the members of each unit, and leaves out what the host needs. `shown` has
/// a paragraph for each unit, in their order.
GuardedUnits complete(const GuardedUnits& units, std::string_view shown);

std::string guard_drop_in(const std::set<std::string>& resources, const RestartState& state);

}  // namespace mainstay::daemon
