// SPDX-License-Identifier: Apache-2.0
// A service's own log lines about why it does not run.
#pragma once

#include <chrono>
#include <string>
#include <vector>

namespace mainstay::systemd {

struct JournalLine {
  int priority = 6;  ///< syslog's; 3 and less are errors
  std::string text = {};
};

/// The last lines that processes of the unit wrote since then (time of the wall clock), the oldest
/// first. Waits until journald has taken them in, and no longer than until the deadline; empty
/// where there is no journal.
std::vector<JournalLine> newest_lines(const std::string& unit, std::chrono::microseconds since,
                                      std::chrono::steady_clock::time_point deadline);

/// The last lines, joined into one of a few hundred characters: the errors if any are marked as
/// such, or else all. Lines that may hold a secret are left out. Pure.
std::string cause_in(const std::vector<JournalLine>& lines);

}  // namespace mainstay::systemd
