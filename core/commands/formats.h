// SPDX-License-Identifier: Apache-2.0
// --output-format, of commands that show what is configured.
#pragma once

#include <array>
#include <functional>

#include "core/client/command.h"

namespace mainstay::cli {

inline constexpr OptionSpec kOutputFormat = {
    "--output-format",
    "Output format: text (default), json, or cmd (the commands that recreate the configuration)"};

/// Where it is the only one.
inline constexpr std::array kFormatOptions = {kOutputFormat};

struct Formats {
  using Text = std::function<Result<std::string>()>;
  Text text;
  Text commands;
  Text json;
};

/// In the requested format.
Result<CommandResult> in_format(const CommandArgs& request, const Formats& formats);

}  // namespace mainstay::cli
