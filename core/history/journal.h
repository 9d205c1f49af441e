// SPDX-License-Identifier: Apache-2.0
// Requests and parses the journals of nodes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/log_line.h"
#include "core/base/time.h"
#include "core/base/words.h"

namespace mainstay::report {

/// A node returns at most this much of its journal: the newest part. orders.sh has the same number.
inline constexpr std::size_t kMaxJournalBytes = 15UL << 20U;

/// If `journal`, the output of the node command "journal" or "audit" on `host`, has reached the
/// limit: removes its partial first line and returns a warning that names the missing entries.
/// Otherwise returns "".
std::string note_truncation(const std::string& host, std::string& journal);

struct JournalLine {
  WallTime at;
  LogLine entry;
};
/// The output of those orders.
std::vector<JournalLine> read_journal(const std::string& journal);

using JournalLines = std::map<std::string, std::vector<JournalLine>>;  ///< by node
JournalLines read_journals(const std::map<std::string, std::string>& journals);

/// Lines of two nodes can be about the same event if their times differ by less than this.
inline constexpr Duration kMaxClockSkew = std::chrono::minutes(1);

/// The first field of that name; empty if there is none.
std::string field_of(const LogFields& fields, std::string_view name);
/// 0 if `text` is not a number. The result is small enough for arithmetic on times.
std::uint64_t logged_number(std::string_view text);
Strings comma_list(std::string_view text);

}  // namespace mainstay::report
