// SPDX-License-Identifier: Apache-2.0
// Reports at once when a unit stops running by itself. The effect of a job, such as that of
// `systemctl stop`, is reported after a pause, because a start often follows. One bus connection
// serves all units of the process.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "core/agent/mainstay_agent.h"

namespace mainstay::systemd {

/// The time that an administrator or a script has between a stop and a start.
inline constexpr std::chrono::seconds kPauseAfterJob{5};

/// Begins to watch the units of one resource. Threading: any. Takes a few round trips on the bus,
/// at most a few seconds.
agent::WatchStart watch_units(const std::vector<std::string>& units, const agent::Watcher& watcher);

/// Whether a job has stopped this watched unit, and the pause after it has not ended. Threading:
/// any.
bool is_in_pause_after_job(const std::string& unit);

}  // namespace mainstay::systemd
