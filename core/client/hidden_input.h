// SPDX-License-Identifier: Apache-2.0
// Input without an echo.
#pragma once

#include <string>

namespace mainstay::cli {

/// Reads one line of stdin. On a terminal, prints `prompt` and hides the input.
std::string read_hidden(const std::string& prompt);

}  // namespace mainstay::cli
