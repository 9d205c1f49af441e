// SPDX-License-Identifier: Apache-2.0
#include "core/client/command.h"

#include <algorithm>
#include <string_view>

namespace mainstay::cli {

Strings names_of(const Command& command) {
  Strings names;
  for (std::string_view rest = command.names; !rest.empty();) {
    names.emplace_back(take_until(rest, ','));
  }
  return names;
}

bool is_called(const Command& command, const std::string& word) {
  const Strings names = names_of(command);
  return std::ranges::contains(names, word);
}

const Command& choose_verb(const Command& command, Strings& args) {
  const auto chosen =
      std::find_if(command.verbs.begin(), command.verbs.end(),
                   [&](const Command& verb) { return !args.empty() && is_called(verb, args[0]); });
  if (chosen == command.verbs.end()) {
    return command;  // NOLINT(bugprone-return-const-ref-from-parameter): commands are static
  }
  args.erase(args.begin());
  return choose_verb(*chosen, args);
}

}  // namespace mainstay::cli
