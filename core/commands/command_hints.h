// SPDX-License-Identifier: Apache-2.0
// The commands that users mean by words that are not commands.
#pragma once

#include <string>

#include "core/base/words.h"

namespace mainstay::cli {

/// "To stop a resource, run: mainstay resource disable ID". `group` is the part of the command that
/// was recognized, and `word` follows it. Empty if there is no hint.
std::string command_hint(const Strings& group, const std::string& word);

/// For an unknown word: the group's command of similar meaning. Empty if it has none.
std::string synonym_in(const Strings& group, const std::string& word);

/// The group's commands that the help lists.
Strings command_names(const Strings& group);

}  // namespace mainstay::cli
