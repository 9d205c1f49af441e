// SPDX-License-Identifier: Apache-2.0
// Waits for changes of the cluster's status.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/base/time.h"

namespace mainstay::cli {

/// Returns true as soon as the status differs from the version `seen`, and updates `seen`. Returns
/// false after `tick`, or when the descriptor `interrupt` (or -1) is readable. Without a daemon, it
/// returns true after `tick`, so that a loop continues through a restart.
bool await_status_change(const std::string& socket, std::string& seen, Duration tick,
                         int interrupt);

/// Errors: those of ipc::DaemonClient::connect, and Errc::timed_out if the daemon hangs for 5 s.
Status check_daemon_responds(const std::string& socket);

}  // namespace mainstay::cli
