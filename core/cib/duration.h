// SPDX-License-Identifier: Apache-2.0
// Lengths of time as a CIB writes them.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/time.h"

namespace mainstay::cib {

/// "10s", "2min", "500ms", "10" (seconds), "INFINITY", and ISO 8601 ("PT5M"; a year has 365 days, a
/// month 30). Nothing for other texts and for what exceeds a thousand years.
std::optional<Duration> parse_duration(std::string_view text);

/// Whether Pacemaker documents the word as a unit of time, such as "s" or "min". It may be empty.
bool is_time_unit(std::string_view word);

/// "3M" in an ISO 8601 duration.
struct DurationPart {
  std::int64_t count = 0;
  char unit = 0;
  bool after_t = false;
};
/// The parts of "P1DT3M". Nothing unless the text is "P" and numbers with one character each.
std::optional<std::vector<DurationPart>> split_iso_duration(std::string_view text);

}  // namespace mainstay::cib
