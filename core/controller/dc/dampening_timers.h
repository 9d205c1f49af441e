// SPDX-License-Identifier: Apache-2.0
// The DC orders the write of a dampened attribute when its delay has passed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "core/controller/context/context.h"

namespace mainstay::controller {

class DampeningTimers {
 public:
  /// Sends WriteDampened for those that are due, and arms Timer::dampening for the others.
  void watch(Context& node);

 private:
  struct Delay {
    std::uint64_t serial = 0;
    std::optional<TimePoint> due;  ///< none: the write is ordered
  };
  std::map<std::string, Delay> delays_;  ///< by attribute
};

}  // namespace mainstay::controller
