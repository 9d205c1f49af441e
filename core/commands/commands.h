// SPDX-License-Identifier: Apache-2.0
// All commands of `mainstay`, in the order of the help.
#pragma once

#include "core/client/command.h"

namespace mainstay::cli {

CommandList commands();

/// {"resource", "ban"}: there must be such a command or verb.
const Command& command_at(const Strings& path);
/// Runs another command as a step of one's own. Its handler must be effectful.
int run_command(const Strings& path, const Invocation& invocation);

/// The arguments in the current syntax: "cluster standby" of an older pcs is "node standby", and
/// "help resource" and "resource help" are "resource --help". Options may appear anywhere before
/// "--"; in the result, those of the command follow its arguments.
Strings in_current_syntax(const Strings& typed);
/// in_current_syntax() puts this in front of an argument that only looks like an option.
inline constexpr char kShield = '\x1f';

}  // namespace mainstay::cli
