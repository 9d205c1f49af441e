// SPDX-License-Identifier: Apache-2.0
// Performs a controller's ArmTimer and CancelTimer.
#pragma once

#include <functional>
#include <unordered_map>

#include "core/controller/effect.h"
#include "core/controller/event.h"
#include "core/executor/timer_service.h"

namespace mainstay::daemon {

/// Threading: reactor only. The reactor does not run its timers after its end.
class TimerTable {
 public:
  TimerTable(executor::TimerService& service,
             std::function<void(const controller::Event&)> on_event)
      : service_(service), on_event_(std::move(on_event)) {}

  void arm(const controller::ArmTimer& effect) {
    cancel(effect.timer);
    armed_[effect.timer] = service_.arm(effect.due, [this, timer = effect.timer] {
      armed_.erase(timer);
      on_event_(controller::TimerFired{timer});
    });
  }
  void cancel(std::uint64_t timer) {
    if (const auto found = armed_.extract(timer)) {
      service_.cancel(found.mapped());
    }
  }

 private:
  executor::TimerService& service_;
  std::function<void(const controller::Event&)> on_event_;
  std::unordered_map<std::uint64_t, timer::TimerId> armed_;
};

}  // namespace mainstay::daemon
