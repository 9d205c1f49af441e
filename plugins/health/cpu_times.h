// SPDX-License-Identifier: Apache-2.0
// The CPU time counters of /proc/stat. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace mainstay::health {

/// Clock ticks of all CPUs since boot.
struct CpuTimes {
  std::int64_t total = 0;
  std::int64_t idle = 0;
  std::int64_t iowait = 0;
};

/// Selects `idle` or `iowait`.
using Counter = std::int64_t CpuTimes::*;

/// Parses the first line of /proc/stat.
std::optional<CpuTimes> parse_cpu_times(const std::string& line);

/// The counter's share of the time between two samples, in percent and rounded down. There is no
/// result if no time has passed.
std::optional<long> percentage(Counter counter, const CpuTimes& before, const CpuTimes& after);

}  // namespace mainstay::health
