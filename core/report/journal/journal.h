// SPDX-License-Identifier: Apache-2.0
// What hosts tell of the past: their journals, asked for and read.
#pragma once

#include <string>
#include <vector>

#include "core/base/log_line.h"
#include "core/base/time.h"

namespace mainstay::report {

/// A node returns at most this much of its journal: the newest part.
inline constexpr std::size_t kMaxJournalBytes = 15UL << 20U;

/// `units`: "-u mainstayd". The period as journalctl takes it; empty: all. `filter` is a shell
/// command that selects lines before the limit applies. The script exits as journalctl did.
std::string journal_script(const std::string& units, const std::string& since,
                           const std::string& until, const std::string& filter = "cat");

/// If `journal`, the script's output from `host`, has reached the limit: removes its partial first
/// line and returns a warning that says which entries are missing. Otherwise returns "".
std::string note_truncation(const std::string& host, std::string& journal);

struct JournalLine {
  WallTime at;
  LogLine told;
};
/// What that script has printed.
std::vector<JournalLine> read_journal(const std::string& journal);

}  // namespace mainstay::report
