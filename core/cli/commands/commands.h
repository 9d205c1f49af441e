// SPDX-License-Identifier: Apache-2.0
// All commands of `mainstay`, in the order of the help.
#pragma once

#include <span>

#include "core/cli/context/command.h"

namespace mainstay::cli {

std::span<const Command> commands();

/// {"resource", "ban"}: there must be such a command.
const Command& command_at(const Words& path);

/// What was typed, in the grammar's words: "cluster standby" of an older pcs is "node standby", and
/// "help resource" and "resource help" are "resource --help". Options may have stood anywhere.
Words in_todays_words(Words typed);

}  // namespace mainstay::cli
