// SPDX-License-Identifier: Apache-2.0
// States of systemd units, and the drop-in of a unit that the cluster owns. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "core/base/unit_names.h"

namespace mainstay::systemd {

/// systemd's own words: LoadState, ActiveState, SubState, and Result of a service.
/// `has_job`: something is in systemd's queue for it, as between the two halves of a restart.
/// `was_up`: for how long, after its last start; only with the result "exit-code".
struct UnitState {
  std::string load_state = {};
  std::string active_state = {};
  std::string sub_state = {};
  std::string result = {};
  bool has_job = false;
  std::chrono::microseconds was_up{0};
  std::string id = {};  ///< the unit's own name, which differs from that of an alias
  bool operator==(const UnitState&) const = default;
};

enum class Activity : std::uint8_t { running, stopped, changing };

/// A reloading unit runs, one that is down and has a job is about to change. What is neither up nor
/// down nor on its way counts as stopped, as in Pacemaker.
Activity activity(const UnitState& state);

/// Why it does not run: "systemd unit X not found", "X is failed (exit-code)", "X is inactive".
std::string describe_stopped(const std::string& unit, const UnitState& state);

/// "/run/systemd/system/apache2.service.d/zzz-mainstay.conf": systemd applies drop-ins in the order
/// of their names, whichever folder they are in, and an administrator's are called override.conf.
std::string drop_in_directory(const std::string& root, const std::string& unit);
std::string drop_in_file(const std::string& root, const std::string& unit);
/// Pacemaker's own drop-in, which remains after a takeover. It delays the unit's stop until
/// pacemaker.service has stopped.
std::string pacemaker_drop_in_file(const std::string& root, const std::string& unit);
std::string drop_in_text(const std::string& unit);

}  // namespace mainstay::systemd
