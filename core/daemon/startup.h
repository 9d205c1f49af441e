// SPDX-License-Identifier: Apache-2.0
// The first steps of mainstayd and mainstay-remoted.
#pragma once

#include <sys/types.h>

#include "core/base/result.h"
#include "core/base/unique_fd.h"
#include "core/daemon/options.h"
#include "core/executor/agent_executor.h"

namespace mainstay::daemon {

/// Sets up signals, the log and the agents' environment. Call it before there are threads.
void prepare_process(const Options& options);

/// Creates the run directory and returns its lock. Errors: a directory of the installation is
/// missing, or another daemon has the lock.
Result<UniqueFd> claim_host(const Options& options);

/// Creates the directory and its parents, and sets its permissions.
Status make_directory(const std::string& path, mode_t mode);

executor::AgentExecutorOptions executor_options(const Options& options);

/// Writes the record for the next daemon. A failure is logged, and removes the previous record.
void save_restart_record(const std::string& path, const std::string& record);

}  // namespace mainstay::daemon
