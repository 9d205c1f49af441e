// SPDX-License-Identifier: Apache-2.0
// Finds and kills the processes of one action, in whichever session or cgroup they are.
//
// A mark is a random value of the soft limit RLIMIT_LOCKS, which Linux does not enforce and which
// every descendant inherits. It requires no cgroup and outlives all of mainstay's processes.
#pragma once

#include <sys/resource.h>

#include <functional>
#include <vector>

#include "core/executor/host/process_table.h"

namespace mainstay::executor::host {

/// Never 0, which stands for no mark, and never a mark of agent::start_service().
rlim_t new_mark();

/// Best effort. `pid` 0 is this process. Async-signal-safe.
void set_mark(pid_t pid, rlim_t mark);

/// While it exists, every child that this thread creates with fork() gets the mark.
class MarkedThread {
 public:
  /// `before_fork` runs in this thread before each fork().
  MarkedThread(rlim_t mark, std::function<void()> before_fork);
  ~MarkedThread();
  MarkedThread(const MarkedThread&) = delete;
  MarkedThread& operator=(const MarkedThread&) = delete;

  /// The mark of the calling thread, or 0.
  static rlim_t current_mark();

 private:
  rlim_t mark_;
  std::function<void()> before_fork_;
};

/// Selects a process in addition to the marked ones.
using ProcessFilter = std::function<bool(const ProcessEntry&)>;

/// Sends SIGKILL to the processes that have the mark or pass the filter, to their descendants and
/// to their process groups. pam_limits can reset the limit, so `su` loses the mark. The caller is
/// never signalled. Returns the processes without waiting; they may have forked, so repeat the call
/// until it returns none.
std::vector<ProcessId> kill_marked(rlim_t mark, const ProcessFilter& filter = {});

}  // namespace mainstay::executor::host
