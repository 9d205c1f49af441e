// SPDX-License-Identifier: Apache-2.0
// The DC's work between transitions: it lifts the bans whose cause has passed, and takes the steps
// of self-healing.
#pragma once

#include <optional>

#include "core/controller/dc/outages.h"
#include "core/controller/dc/start_retries.h"
#include "core/controller/transition/transitions.h"

namespace mainstay::controller {

/// It changes only the CIB, so a new DC continues from there.
class SetbackReview {
 public:
  /// There is a new transition, whose graph has the current setbacks.
  void restart() {
    due_ = TimePoint{};
    is_new_ = true;
  }
  /// Call it for each new transition, before its first action is sent.
  static void ban_flapping(Context& node, const model::HealingSteps& steps);
  void take_check(Context& node, const OperationResult& check);
  /// Does what is due, and arms Timer::setbacks. The newest transition must be up to date.
  void run(Context& node, const Transitions& transitions, const Outages::Forecast& forecast);

 private:
  Outages outages_;
  StartRetries retries_;
  std::optional<TimePoint> due_;
  bool is_new_ = false;
};

}  // namespace mainstay::controller
