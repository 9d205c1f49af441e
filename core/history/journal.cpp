// SPDX-License-Identifier: Apache-2.0
#include "core/history/journal.h"

#include <algorithm>
#include <cstdint>
#include <sstream>
#include <string_view>
#include <utility>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/printable.h"
#include "core/base/unix_time.h"

namespace mainstay::report {

std::string note_truncation(const std::string& host, std::string& journal) {
  if (journal.size() < kMaxJournalBytes) {
    return {};
  }
  journal.erase(0, journal.find('\n') + 1);
  return formatted(
      "the journal of {} exceeds {} MiB in this period, so its oldest entries are omitted. Choose "
      "a "
      "shorter period with --since and --until",
      host, kMaxJournalBytes >> 20U);
}

/// "1766584800.123456 node1 mainstayd[123]: planned action=…"; other lines are journalctl's own.
std::vector<JournalLine> read_journal(const std::string& journal) {
  std::vector<JournalLine> read;
  std::istringstream lines(journal);
  for (std::string line; std::getline(lines, line);) {
    std::string_view time = line;
    const auto seconds = take_number<std::int64_t>(time);
    const auto micros =
        time.starts_with('.') ? leading_number<std::uint32_t>(time.substr(1)) : std::nullopt;
    const std::size_t message = line.find("]: ");
    if (!seconds || !micros || message == std::string::npos) {
      continue;
    }
    read.push_back(
        {.at = from_unix_seconds(*seconds) + Duration(*micros / 1000),
         .entry = parse_log_line(printable(std::string_view(line).substr(message + 3)))});
  }
  return read;
}

JournalLines read_journals(const std::map<std::string, std::string>& journals) {
  JournalLines lines;
  for (const auto& [host, journal] : journals) {
    lines[host] = read_journal(journal);
  }
  return lines;
}

std::string field_of(const LogFields& fields, std::string_view name) {
  const auto found =
      std::ranges::find_if(fields, [&](const auto& each) { return each.first == name; });
  return found == fields.end() ? std::string() : found->second;
}

std::uint64_t logged_number(std::string_view text) {
  return std::min<std::uint64_t>(leading_number<std::uint64_t>(text).value_or(0), 1ULL << 47U);
}

Strings comma_list(std::string_view text) {
  Strings items;
  while (!text.empty()) {
    items.emplace_back(take_until(text, ','));
  }
  return items;
}

}  // namespace mainstay::report
