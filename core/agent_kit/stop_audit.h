// SPDX-License-Identifier: Apache-2.0
// Checks whether an agent's stop undoes its start. Other activity on the host can cause a false
// result, so `mainstay agent test` reports only warnings.
#pragma once

#include <string>

#include "core/agent_kit/checks.h"
#include "core/agent_kit/test_host.h"
#include "core/base/words.h"

namespace mainstay::cli {

/// The agent host must have this variable, by which the processes of its agent are recognized.
std::string audit_variable(const std::string& directory);

/// Starts and stops the resource once, and once more for each parameter that is a path. A link in
/// that path leads elsewhere during the stop. `directory` is a temporary one. One sentence for each
/// problem.
Strings audit_stop(TestHost& host, const conformance::Subject& subject,
                   const std::string& directory);

}  // namespace mainstay::cli
