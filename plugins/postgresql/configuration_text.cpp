// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/configuration_text.h"

#include <algorithm>
#include <cctype>
#include <cstdint>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/base/words.h"

namespace mainstay::postgresql {
namespace {

constexpr std::string_view kBlockBegin = "# BEGIN mainstay";
constexpr std::string_view kBlockEnd = "# END mainstay";

std::string list_text(const std::vector<std::string>& names) {
  return formatted("FIRST {} ({})", names.size(), join(names, ","));
}

std::string single_quoted(std::string_view value) {
  std::string text = "'";
  for (const char c : value) {
    text += c == '\'' || c == '\\' ? std::string{'\\', c} : std::string(1, c == '\n' ? ' ' : c);
  }
  return text + "'";
}

Strings words_of(std::string_view line) {
  std::string text(line);
  std::ranges::replace_if(
      text, [](char c) { return c == '\t' || c == '\r'; }, ' ');
  return split_at_spaces(text);
}

/// FNV-1a, which is the same in every build.
std::string digest_of(std::string_view text) {
  std::uint32_t digest = 0x811c9dc5;
  for (const char c : text) {
    digest = (digest ^ static_cast<unsigned char>(c)) * 0x01000193U;
  }
  return formatted("{:08x}", digest);
}

}  // namespace

std::string name_for(const std::string& node) {
  constexpr std::size_t kLongest = 40;
  std::string name = lower_case(node.substr(0, kLongest));
  for (char& c : name) {
    c = std::isalnum(static_cast<unsigned char>(c)) != 0 ? c : '_';
  }
  if (name != node) {
    name += "_" + digest_of(node);
  }
  return std::string(kNamePrefix) + name;
}

std::vector<std::string> names_in(std::string_view value) {
  std::string_view rest = value;
  take_until(rest, '(');
  rest = take_until(rest, ')');
  std::vector<std::string> names;
  while (!rest.empty()) {
    names.emplace_back(take_until(rest, ','));
  }
  return list_text(names) == value ? names : std::vector<std::string>();
}

std::string standby_names(const WaitList& list, std::string_view current) {
  if (list.replicas.empty()) {
    return list.is_blocked ? kNoStandby : "";
  }
  std::vector<std::string> names;
  for (const std::string& node : list.replicas) {
    names.push_back(name_for(node));
  }
  for (const std::string& name : names_in(current)) {
    if (std::erase(names, name) > 0) {
      names.push_back(name);
    }
  }
  return list_text(names);
}

std::string with_settings(std::string_view text,
                          const std::map<std::string, std::string>& settings) {
  std::string result;
  while (!text.empty()) {
    const std::string_view line = take_until(text, '\n');
    const std::string_view setting = trimmed_start(line, " \t");
    const std::string name = lower_case(setting.substr(0, setting.find_first_of(" \t='")));
    if (!settings.contains(name)) {
      result.append(line).append("\n");
    }
  }
  for (const auto& [name, value] : settings) {
    result += formatted("{} = {}\n", name, single_quoted(value));
  }
  return result;
}

AccessFile parse_access(std::string_view text) {
  AccessFile file;
  while (!text.empty()) {
    const std::string_view line = take_until(text, '\n');
    // The lines are recognized by themselves, so that a lost marker removes none of the user's.
    if (const Strings words = words_of(line);
        words.size() == 5 && words[0] == "host" && words[2].starts_with(kNamePrefix)) {
      file.admitted[words[2]] = words[3].substr(0, words[3].find('/'));
    } else if (!line.starts_with(kBlockBegin) && !line.starts_with(kBlockEnd)) {
      file.rest.append(line).append("\n");
    }
  }
  return file;
}

std::string access_text(const AccessFile& file) {
  std::string text = formatted("{}: the cluster maintains these lines\n", kBlockBegin);
  for (const auto& [role, address] : file.admitted) {
    text += formatted("host replication,postgres {} {}/{} scram-sha-256\n", role, address,
                      address.contains(':') ? 128 : 32);
  }
  return formatted("{}{}\n{}", text, kBlockEnd, file.rest);
}

std::string digest_of_rules(std::string_view text) {
  std::string rules;
  while (!text.empty()) {
    std::string_view line = take_until(text, '\n');
    for (const std::string& word : words_of(take_until(line, '#'))) {
      rules += word + ' ';
    }
  }
  return digest_of(rules);
}

std::string archive_command(std::string_view setting, const std::string& file) {
  const std::map<std::string_view, std::string> values{
      {"%p", "pg_wal/" + file}, {"%f", file}, {"%%", "%"}};
  std::string command;
  while (!setting.empty()) {
    const auto value = values.find(setting.substr(0, 2));
    command += value == values.end() ? setting.substr(0, 1) : std::string_view(value->second);
    setting.remove_prefix(value == values.end() ? 1 : 2);
  }
  return command;
}

std::string connection_value(std::string_view value) {
  return single_quoted(value);
}

}  // namespace mainstay::postgresql
