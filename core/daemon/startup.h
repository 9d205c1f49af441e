// SPDX-License-Identifier: Apache-2.0
// The first steps of mainstayd and mainstay-remoted.
#pragma once

#include "core/base/result.h"
#include "core/base/unique_fd.h"
#include "core/daemon/options.h"

namespace mainstay::daemon {

/// Sets up signals, the log and the agents' environment. Call it before there are threads.
void prepare_process(const Options& options);

/// Creates the run directory and returns its lock. Errors: a directory of the installation is
/// missing, or another daemon has the lock.
Result<UniqueFd> claim_host(const Options& options);

}  // namespace mainstay::daemon
