// SPDX-License-Identifier: Apache-2.0
// The wall clock's reading.
#pragma once

#include <chrono>

#include "core/base/time.h"

namespace mainstay {

inline WallTime wall_now() {
  return std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now());
}

inline LocalTime local_now() {
  return in_local_zone(wall_now());
}

}  // namespace mainstay
