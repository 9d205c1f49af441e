// SPDX-License-Identifier: Apache-2.0
// The text of `--help`, built from the command table.
#pragma once

#include <string>

#include "core/client/command.h"

namespace mainstay::cli {

inline constexpr OptionSpec kCibFileOption{"-f", "Use this CIB file instead of the live cluster"};
inline constexpr OptionSpec kSocketOption{
    "--socket", "Path of the control socket of mainstayd (environment: MAINSTAY_SOCKET)"};
inline constexpr OptionSpec kForceOption{"--force", "Override the checks that can be overridden",
                                         OptionSpec::Kind::flag};
inline constexpr OptionSpec kWaitOption{
    "--wait", "Wait until the cluster is idle; --wait=N waits at most N seconds (default: 3600)",
    OptionSpec::Kind::flag};

/// The lines of a command's examples that use it under `path`. Several groups may share a command.
Strings examples_of(const Command& command, const Strings& path);

/// The synopsis and a few examples of the command at `path`, for a user who has mistyped it. Like
/// an error, it does not end with a newline.
std::string syntax_text(const Strings& path);

/// Synopsis, description, subcommands, options and examples of the command at `path`, which must
/// exist. An empty path gives the help of the program.
std::string help_text(const Strings& path);

}  // namespace mainstay::cli
