// SPDX-License-Identifier: Apache-2.0
// What hosts tell of the past: their journals, asked for and read.
#pragma once

#include <string>
#include <vector>

#include "core/base/log_line.h"
#include "core/base/time.h"

namespace mainstay::report {

/// A node returns at most this much of its journal: the newest part. orders.sh has the same number.
inline constexpr std::size_t kMaxJournalBytes = 15UL << 20U;

/// If `journal`, the output of the order "journal" or "audit" on `host`, has reached the limit:
/// removes its partial first line and returns a warning that says which entries are missing.
/// Otherwise returns "".
std::string note_truncation(const std::string& host, std::string& journal);

struct JournalLine {
  WallTime at;
  LogLine entry;
};
/// The output of those orders.
std::vector<JournalLine> read_journal(const std::string& journal);

}  // namespace mainstay::report
