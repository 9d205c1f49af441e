// SPDX-License-Identifier: Apache-2.0
#include "core/cli/context/command.h"

#include <algorithm>
#include <string_view>

namespace mainstay::cli {

Words names_of(const Command& command) {
  Words names;
  for (std::string_view rest = command.names; !rest.empty();) {
    names.emplace_back(take_until(rest, ','));
  }
  return names;
}

bool is_called(const Command& command, const std::string& word) {
  const Words names = names_of(command);
  return std::find(names.begin(), names.end(), word) != names.end();
}

const Command& choose_verb(const Command& command, Words& words) {
  const auto chosen = std::find_if(
      command.verbs.begin(), command.verbs.end(),
      [&](const Command& verb) { return !words.empty() && is_called(verb, words[0]); });
  if (chosen == command.verbs.end()) {
    return command;
  }
  words.erase(words.begin());
  return choose_verb(*chosen, words);
}

}  // namespace mainstay::cli
