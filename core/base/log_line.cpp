// SPDX-License-Identifier: Apache-2.0
#include "core/base/log_line.h"

#include <algorithm>
#include <cctype>
#include <utility>

#include "core/base/text.h"

namespace mainstay {
namespace {

/// Where the next " NAME=" begins; at its end if there is none.
std::size_t next_field(std::string_view line) {
  for (std::size_t equals = line.find('='); equals != std::string_view::npos;
       equals = line.find('=', equals + 1)) {
    const std::size_t blank = line.rfind(' ', equals);
    const std::size_t begin = blank == std::string_view::npos ? 0 : blank + 1;
    const std::string_view name = line.substr(begin, equals - begin);
    if (!name.empty() && std::all_of(name.begin(), name.end(), [](unsigned char c) {
          return std::islower(c) != 0 || std::isdigit(c) != 0 || c == '_';
        })) {
      return begin;
    }
  }
  return line.size();
}

/// Takes a value off the front of `line`, quoted or not.
std::string take_value(std::string_view& line) {
  if (!line.starts_with('"')) {
    const std::string_view word = line.substr(0, line.find(' '));
    line.remove_prefix(word.size());
    return std::string(word);
  }
  std::string value;
  std::size_t at = 1;
  for (; at < line.size() && line[at] != '"'; ++at) {
    if (line[at] == '\\' && at + 1 < line.size()) {
      ++at;
      value += line[at] == 'n' ? '\n' : line[at];
    } else {
      value += line[at];
    }
  }
  line.remove_prefix(std::min(at + 1, line.size()));
  return value;
}

}  // namespace

LogLine parse_log_line(std::string_view line) {
  const std::size_t fields = next_field(line);
  LogLine parsed{.message = std::string(trimmed_end(line.substr(0, fields), " ")), .fields = {}};
  line.remove_prefix(fields);
  while (!line.empty()) {
    const std::size_t equals = line.find('=');
    std::string name(line.substr(0, equals));
    line.remove_prefix(std::min(equals, line.size() - 1) + 1);
    parsed.fields.emplace_back(std::move(name), take_value(line));
    line = trimmed_start(line, " ");
  }
  if (!parsed.fields.empty() && parsed.fields.back().first == "event") {
    parsed.event = std::move(parsed.fields.back().second);
    parsed.fields.pop_back();
  } else if (parsed.message == "planned" || parsed.message == "audit") {
    parsed.event = parsed.message;
  } else if (parsed.message == "an action failed") {
    parsed.event = "action_failed";
  }
  return parsed;
}

}  // namespace mainstay
