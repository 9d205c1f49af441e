// SPDX-License-Identifier: Apache-2.0
// The units that belong to another unit, such as the services of a target. Errors: those of Bus.
#pragma once

#include <string>
#include <vector>

#include "plugins/shared/systemd/bus.h"

namespace mainstay::systemd {

/// `unit`, followed by all units to which systemd propagates its stop.
Result<std::vector<std::string>> stopped_with(Bus& bus, const std::string& unit, Deadline deadline);

/// The units that `unit` starts and that stop with it, directly or through other members.
Result<std::vector<std::string>> members_of(Bus& bus, const std::string& unit, Deadline deadline);

/// A device that `unit` requires, directly or not, and that is missing. Empty if there is none.
Result<std::string> missing_device(Bus& bus, const std::string& unit, Deadline deadline);

struct MemberFailure {
  std::string text;  ///< empty: no member has failed
  /// A restart of the whole unit is worth its interruption: the member had worked, or nothing else
  /// is left. A member that has never worked must not take the others down.
  bool requires_restart = false;
};

/// Examines the `members` of the active `unit`. A member that was stopped cleanly has not failed.
Result<MemberFailure> failure_among(Bus& bus, const std::string& unit,
                                    const std::vector<std::string>& members, Deadline deadline);

}  // namespace mainstay::systemd
