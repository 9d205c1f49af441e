// SPDX-License-Identifier: Apache-2.0
// Performs a controller's ArmTimer and CancelTimer.
#pragma once

#include <functional>
#include <unordered_map>
#include <utility>

#include "core/controller/context/effect.h"
#include "core/controller/context/event.h"
#include "core/os/loop.h"

namespace mainstay::node {

class TimerTable {
 public:
  TimerTable(os::Loop& loop, std::function<void(const controller::Event&)> on_event)
      : loop_(loop), on_event_(std::move(on_event)) {}

  void arm(const controller::ArmTimer& effect) {
    armed_.try_emplace(effect.timer, loop_)
        .first->second.at(effect.due, [this, timer = effect.timer] {
          armed_.erase(timer);
          on_event_(controller::TimerFired{timer});
        });
  }
  void cancel(std::uint64_t timer) { armed_.erase(timer); }

 private:
  os::Loop& loop_;
  std::function<void(const controller::Event&)> on_event_;
  std::unordered_map<std::uint64_t, os::Timer> armed_;
};

}  // namespace mainstay::node
