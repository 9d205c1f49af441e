// SPDX-License-Identifier: Apache-2.0
// Runs alert agents beside the loop: nothing waits for them, and none outlives its time.
#pragma once

#include <cstdint>
#include <deque>
#include <list>
#include <memory>
#include <string>
#include <utility>

#include "core/alerts/calls.h"
#include "core/os/processes.h"

namespace mainstay::alerts {

/// Threading: reactor only. Destroying it starts nothing more; what runs ends by itself, within its
/// time.
class AlertAgents {
 public:
  static constexpr std::size_t kMaxRunning = 32;
  static constexpr std::size_t kMaxWaiting = 1000;

  /// `starter`: mainstay-alert.
  AlertAgents(os::Processes& processes, std::string starter)
      : processes_(processes), starter_(std::move(starter)) {}

  /// Immediately, or when a slot is free. Beyond kMaxWaiting calls, the oldest are dropped.
  void call(Call call);

  /// How many have been.
  std::uint64_t dropped() const { return dropped_; }

 private:
  void start_waiting();
  void start(const Call& call);

  os::Processes& processes_;
  std::string starter_;
  std::deque<Call> waiting_;
  std::list<std::unique_ptr<os::ProgramRunner>> running_;
  std::uint64_t dropped_ = 0;
};

}  // namespace mainstay::alerts
