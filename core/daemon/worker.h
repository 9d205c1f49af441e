// SPDX-License-Identifier: Apache-2.0
// Runs a long, pure computation in a thread, so that the event loop stays responsive.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <thread>

#include <boost/asio/io_context.hpp>

#include "core/base/while_alive.h"

namespace mainstay::daemon {

/// The thread exists only while a job runs. All member functions are for the event loop.
class Worker {
 public:
  explicit Worker(boost::asio::io_context& io) : io_(io) {}
  Worker(const Worker&) = delete;
  Worker& operator=(const Worker&) = delete;
  /// Waits for the running job, without calling its `done`.
  ~Worker();

  /// Calls `work` in the thread and then `done` in the event loop. `work` must share no data with
  /// the loop. At most one job waits for the running one: a newer job replaces it.
  void run(std::function<void()> work, std::function<void()> done);
  /// Whether a job has been running for minutes. Only a restart of the daemon can end it.
  bool is_stuck() const;

 private:
  struct Job {
    std::function<void()> work;
    std::function<void()> done;
  };

  void start_next();

  boost::asio::io_context& io_;
  std::thread thread_;
  std::optional<std::chrono::steady_clock::time_point> running_since_;
  std::optional<Job> waiting_;
  WhileAlive while_alive_;
};

}  // namespace mainstay::daemon
