// SPDX-License-Identifier: Apache-2.0
// `resource status` and `stonith status`.
#pragma once

#include "core/client/command.h"
#include "core/report/config/config_json.h"

namespace mainstay::cli {

/// "[ID|TAG] [node=NODE]", and --hide-inactive. What is named is shown, whatever its kind.
Result<std::string> resource_status_text(const Snapshot& at, const CommandArgs& request,
                                         report::Which which);

}  // namespace mainstay::cli
