// SPDX-License-Identifier: Apache-2.0
// `resource status` and `stonith status`.
#pragma once

#include "core/command/command.h"
#include "core/command/show/config_json.h"

namespace mainstay::command {

/// "[ID|TAG] [node=NODE]", and --hide-inactive. What is named is shown, whatever its kind.
Result<std::string> resource_status_text(const Snapshot& at, const Asked& asked, Which which);

}  // namespace mainstay::command
