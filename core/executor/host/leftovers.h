// SPDX-License-Identifier: Apache-2.0
// Terminates the processes that a dead root has left behind (see service_record.h).
#pragma once

#include <chrono>
#include <vector>

#include "core/executor/host/service_record.h"

namespace mainstay::executor::host {

/// The living processes in the record's cgroups.
std::vector<ProcessEntry> members_of(const ServiceRecord& record);

struct Termination {
  std::size_t signalled = 0;
  std::vector<ProcessId> survivors = {};
};

/// Sends SIGTERM to the leftovers of `dead_root`, and SIGKILL after a grace period. Blocks until
/// all have exited, or until the deadline.
Termination terminate_leftovers(const ServiceRecord& record, const ProcessId& dead_root,
                                std::chrono::steady_clock::time_point deadline);

}  // namespace mainstay::executor::host
