// SPDX-License-Identifier: Apache-2.0
// The version and the capabilities that the program reports under the names pcs and pcsd.
#pragma once

#include <optional>

#include "core/client/command.h"

namespace mainstay::cli {

/// Handles `pcs --version [--full]` and every call under the name pcsd, and returns the exit code.
/// `arguments` begin with the program's name. Nothing: this is an ordinary command line.
std::optional<int> answer_as_pcs(const Strings& arguments);

}  // namespace mainstay::cli
