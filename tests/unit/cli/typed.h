// SPDX-License-Identifier: Apache-2.0
// Commands from the words that are typed to the answer.
#pragma once

#include <algorithm>
#include <string>

#include "core/commands/commands.h"

namespace mainstay::cli {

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
