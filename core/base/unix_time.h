// SPDX-License-Identifier: Apache-2.0
// Moments as seconds since 1970.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "core/base/time.h"

namespace mainstay {

/// Any number will do: beyond the years 1 to 9999 it gives the nearest moment of them.
constexpr WallTime from_unix_seconds(std::int64_t seconds) {
  return WallTime(
      std::chrono::seconds(std::clamp<std::int64_t>(seconds, -62'135'596'800, 253'402'300'799)));
}

/// For any moment; system_clock::to_time_t() counts nanoseconds, which end in the year 2262.
constexpr std::int64_t to_unix_seconds(WallTime moment) {
  return std::chrono::floor<std::chrono::seconds>(moment).time_since_epoch().count();
}

}  // namespace mainstay
