// SPDX-License-Identifier: Apache-2.0
// Commands from the words that are typed to the answer.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/commands/commands.h"

namespace mainstay::cli {

/// The words of each command, as a shell reads them.
inline std::vector<Strings> shell_lines(const std::string& commands) {
  std::vector<Strings> lines(1);
  std::optional<std::string> word;
  bool in_quotes = false;
  for (std::size_t i = 0; i < commands.size(); ++i) {
    const char c = commands[i];
    if (c == '#' && !word) {
      i = commands.find('\n', i);
    } else if (c == '\'') {
      in_quotes = !in_quotes;
      word = word.value_or("");
    } else if (!in_quotes && c == '\\') {
      word = commands[++i] == '\n' ? word : word.value_or("") + commands[i];
    } else if (in_quotes || (c != ' ' && c != '\n')) {
      word = word.value_or("") + c;
    } else {
      if (word) {
        lines.back().push_back(*std::exchange(word, std::nullopt));
      }
      lines.resize(lines.size() + (c == '\n' ? 1 : 0));
    }
  }
  std::erase(lines, Strings());
  return lines;
}

/// Words before the first that names no command any more; "--all" and "--after=VIP" are switches.
inline Result<CommandResult> answer_to(const Snapshot& at, const Strings& typed) {
  std::span<const Command> level = commands();
  const Command* command = nullptr;
  CommandArgs request;
  for (const std::string& word : typed) {
    const auto next = std::find_if(level.begin(), level.end(),
                                   [&](const Command& each) { return is_called(each, word); });
    if (next != level.end() && request.args.empty()) {
      command = &*next;
      level = command->commands;
    } else if (word.starts_with("--")) {
      const std::size_t equals = word.find('=');
      request.force = request.force || word == "--force";
      request.options[word.substr(2, equals - 2)] =
          equals == std::string::npos ? "true" : word.substr(equals + 1);
    } else {
      request.args.push_back(word);
    }
  }
  return command == nullptr ? usage_error("no command: " + typed.front())
                            : choose_verb(*command, request.args).run.pure(at, request);
}

}  // namespace mainstay::cli
