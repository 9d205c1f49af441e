// SPDX-License-Identifier: Apache-2.0
// Runs long, pure computations one after another in a thread, so that the loop stays responsive.
#pragma once

#include <optional>

#include "core/base/while_alive.h"
#include "core/os/loop.h"

namespace mainstay::os {

/// No callback comes after its destruction.
class Worker {
 public:
  explicit Worker(Loop& loop) : loop_(loop) {}

  /// As Loop::run_in_thread(). At most one job waits for the running one: a newer job replaces it.
  void run(Loop::Callback work, Loop::Callback done);
  /// Whether a job has been running for minutes. Only a restart of the daemon can end it.
  bool is_stuck() const;

 private:
  struct Job {
    Loop::Callback work;
    Loop::Callback done;
  };

  void start_next();

  Loop& loop_;
  std::optional<TimePoint> running_since_;
  std::optional<Job> waiting_;
  WhileAlive while_alive_;
};

}  // namespace mainstay::os
