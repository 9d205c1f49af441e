// SPDX-License-Identifier: Apache-2.0
// The guard of a unit is a condition: the node has a record that one of the unit's resources is
// started, or a permit for a start by hand. A reboot removes both. mainstay-guard keeps the list of
// the guarded units, and mainstay-generator writes their drop-ins. Without these programs, no unit
// is guarded. Pure.
#pragma once

#include <compare>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "core/base/saved_state.h"

namespace mainstay::daemon {

/// A resource of a unit.
struct UnitOwner {
  std::string resource;
  bool bypasses_unit = false;  ///< The unit would then be a second copy also on the active node.
  std::string group{};
  auto operator<=>(const UnitOwner&) const = default;
};
using GuardedUnits = std::map<std::string, std::set<UnitOwner>>;

inline constexpr std::size_t kMaxGuardedUnits = 16UL << 20U;  ///< bytes of the list
/// The generator's copy of the list, among the early units. It shows what systemd has read.
inline constexpr const char* kLoadedGuards = ".mainstay-guarded-units";

/// A line is "UNIT RESOURCE used|bypassed [GROUP]".
GuardedUnits parse_guarded_units(std::string_view lines);
std::string text_of(const GuardedUnits& units);

/// The properties that complete() needs, for `systemctl show`.
inline constexpr const char* kGuardProperties =
    "--property=Id,Before,Wants,Requires,BindsTo,ConsistsOf,BoundBy";

/// Resolves aliases, adds the members of each unit, and leaves out what the host needs. A unit may
/// start those of its own group that it depends on. `shown` has a paragraph for each unit, in their
/// order.
GuardedUnits complete(const GuardedUnits& units, std::string_view shown);

/// The scripts of Debian's packages also start a unit that is stopped. On such a host, the permits
/// count only through a link. This unit precedes each start, and removes the link while such a
/// script runs.
inline constexpr const char* kPermitUnit = "mainstay-start-by-hand.service";
std::string permit_unit(const RestartState& state);

std::string guard_drop_in(const std::set<UnitOwner>& owners, const RestartState& state,
                          bool is_debian);

}  // namespace mainstay::daemon
