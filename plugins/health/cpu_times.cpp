// SPDX-License-Identifier: Apache-2.0
#include "plugins/health/cpu_times.h"

#include <algorithm>
#include <array>
#include <sstream>

namespace mainstay::health {

std::optional<CpuTimes> parse_cpu_times(const std::string& line) {
  std::istringstream words(line);
  std::string label;
  words >> label;
  // The columns after these count guest time, which the first two already include.
  std::array<std::int64_t, 8> columns{};
  std::int64_t total = 0;
  for (std::int64_t& column : columns) {
    words >> column;
    total += column;
  }
  if (!words || label != "cpu") {
    return std::nullopt;
  }
  return CpuTimes{.total = total, .idle = columns[3], .iowait = columns[4]};
}

std::optional<long> percentage(Counter counter, const CpuTimes& before, const CpuTimes& after) {
  const std::int64_t elapsed = after.total - before.total;
  if (elapsed <= 0) {
    return std::nullopt;
  }
  // The kernel's iowait counter can decrease.
  return std::clamp<std::int64_t>(100 * (after.*counter - before.*counter) / elapsed, 0, 100);
}

}  // namespace mainstay::health
