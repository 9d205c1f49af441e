// SPDX-License-Identifier: Apache-2.0
// The two kinds of time: a monotonic one for waiting and a wall clock for what people and CIBs
// read. Nothing below core/daemon reads a clock: time is an argument.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

namespace mainstay {

using Duration = std::chrono::milliseconds;

/// The time line of timers; only differences mean anything. Never read by itself (`now` is left out
/// on purpose).
struct MonotonicTimeline {
  using rep = std::int64_t;
  using period = std::milli;
  using duration = Duration;
  using time_point = std::chrono::time_point<MonotonicTimeline>;
  static constexpr bool is_steady = true;
};
using TimePoint = MonotonicTimeline::time_point;

/// Milliseconds since the Unix epoch, UTC.
using WallTime = std::chrono::time_point<std::chrono::system_clock, Duration>;

/// A moment as the clocks of a place show it: what people write without a zone is meant so.
struct LocalTime {
  WallTime utc;
  std::chrono::seconds offset{0};  ///< what the place is ahead of UTC
};

/// A moment in this machine's zone (TZ or /etc/localtime).
LocalTime in_local_zone(WallTime when);

enum class Zone : std::uint8_t { utc, local };

/// A moment as strftime writes it, in English: no program here sets a locale. The default is the
/// form of ctime.
std::string date_text(WallTime when, Zone zone, const char* pattern = "%a %b %e %H:%M:%S %Y");

/// ISO 8601 as Pacemaker writes it: "2026-11-24 00:18:15 +01:00", or with "Z" at the offset 0.
std::string iso_text(const LocalTime& moment);

/// Both readings of one moment.
struct Now {
  TimePoint steady;
  WallTime wall;
  std::chrono::seconds offset{0};  ///< of the local zone

  LocalTime local() const { return {wall, offset}; }
};

}  // namespace mainstay
