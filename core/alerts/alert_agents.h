// SPDX-License-Identifier: Apache-2.0
// Runs alert agents beside the loop: only a shutdown waits for them, and none outlives its time.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <utility>

#include "core/alerts/calls.h"
#include "core/os/loop.h"
#include "core/os/processes.h"

namespace mainstay::alerts {

/// Threading: reactor only. Destroying it starts nothing more; what runs ends by itself, within its
/// time.
class AlertAgents {
 public:
  static constexpr std::size_t kMaxRunning = 32;
  static constexpr std::size_t kMaxWaiting = 1000;

  /// `starter`: mainstay-alert.
  AlertAgents(os::Loop& loop, os::Processes& processes, std::string starter)
      : processes_(processes), starter_(std::move(starter)), drain_deadline_(loop) {}

  /// Immediately, or when a slot is free. Beyond kMaxWaiting calls, the oldest are dropped.
  void call(Call call);

  /// Calls `done` once, when no agent runs or waits, possibly before it returns. It waits no longer
  /// than the slowest of them may take, and then logs each call that has not begun.
  void drain(std::function<void()> done);

  /// How many have been.
  std::uint64_t dropped() const { return dropped_; }

 private:
  struct Running {
    Duration timeout;
    std::unique_ptr<os::ProgramRunner> runner;
  };

  void start_waiting();
  void start(const Call& call);
  void end_drain();

  os::Processes& processes_;
  std::string starter_;
  std::deque<Call> waiting_;
  std::list<Running> running_;
  std::function<void()> drained_;
  os::Timer drain_deadline_;
  std::uint64_t dropped_ = 0;
};

}  // namespace mainstay::alerts
