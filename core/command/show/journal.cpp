// SPDX-License-Identifier: Apache-2.0
#include "core/command/show/journal.h"

#include <charconv>
#include <cstdint>
#include <sstream>
#include <string_view>
#include <utility>

#include "core/base/shell_quote.h"
#include "core/base/unix_time.h"

namespace mainstay::command {

std::string journal_script(const std::string& units, const std::string& since,
                           const std::string& until) {
  std::string script = "journalctl " + units + " --priority=notice --output=short-unix --no-pager";
  for (const auto& [option, moment] : {std::pair("--since", since), std::pair("--until", until)}) {
    script += moment.empty() ? "" : std::string(" ") + option + " " + shell_quote(moment);
  }
  return script;
}

/// "1766584800.123456 node1 mainstayd[123]: planned action=…"; other lines are journalctl's own.
std::vector<JournalLine> read_journal(const std::string& journal) {
  std::vector<JournalLine> read;
  std::istringstream lines(journal);
  for (std::string line; std::getline(lines, line);) {
    std::int64_t seconds = 0;
    std::uint32_t micros = 0;
    const char* const end = line.data() + line.size();
    const auto [dot, bad] = std::from_chars(line.data(), end, seconds);
    const std::size_t message = line.find("]: ");
    if (bad != std::errc() || dot == end || *dot != '.' || message == std::string::npos ||
        std::from_chars(dot + 1, end, micros).ec != std::errc()) {
      continue;
    }
    read.push_back({.at = from_unix_seconds(seconds) + Duration(micros / 1000),
                    .told = parse_log_line(std::string_view(line).substr(message + 3))});
  }
  return read;
}

}  // namespace mainstay::command
