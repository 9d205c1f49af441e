// SPDX-License-Identifier: Apache-2.0
// `mainstay status --check` and `status --watch`.
#pragma once

#include <functional>
#include <string>

#include "core/client/invocation.h"
#include "core/report/status/status_view.h"

namespace mainstay::cli {

using StatusSource = std::function<Result<report::StatusView>()>;
using StatusFormat = std::function<std::string(const report::StatusView&)>;

/// Prints the health in one line, and returns the exit code of a monitoring plugin.
int check_health(const Invocation& invocation, const StatusSource& source);

/// Prints the status after each change until a signal arrives. Continues while the daemon is down.
int watch_status(const Invocation& invocation, const StatusSource& source,
                 const StatusFormat& format);

}  // namespace mainstay::cli
