// SPDX-License-Identifier: Apache-2.0
// Dates, durations and periods in the words of the command iso8601. Pure.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <utility>

#include "core/base/time.h"

namespace mainstay::cli::crm {

enum class DateForm {
  utc,      ///< "2026-01-31 12:00:00Z"
  local,    ///< "2026-01-31 13:00:00 +01:00"
  ordinal,  ///< "2026-031 12:00:00Z"
  week,     ///< "2026-W05-6 12:00:00Z"
  epoch,    ///< seconds since 1970
  seconds,  ///< seconds since the year 0
};

std::string date_text(const LocalTime& moment, DateForm form);

/// "P1Y2M3DT4H5M6S" or "P1W".
struct IsoDuration {
  int years = 0;
  int months = 0;
  int days = 0;
  int seconds = 0;

  static std::optional<IsoDuration> parse(const std::string& text);
  /// "1 month 300 seconds (5 minutes)".
  std::string text() const;
  LocalTime after(const LocalTime& start) const;
  LocalTime before(const LocalTime& end) const;
};

/// START/END, one of which may be a duration.
std::optional<std::pair<LocalTime, LocalTime>> parse_period(const std::string& text,
                                                            const LocalTime& now);

}  // namespace mainstay::cli::crm
