// SPDX-License-Identifier: Apache-2.0
// The time, for all decisions that depend on it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <pugixml.hpp>

#include "core/base/time.h"

namespace mainstay::cib {

/// Seconds since the Unix epoch, as a CIB's stamps.
using Second = std::int64_t;

/// Without its fraction.
Second second_of(const LocalTime& moment);

/// That much later, in whole seconds, of which any time at all has one.
Second after(Second moment, Duration time);

/// Evaluates conditions, and records when their results change. Every decision that depends on the
/// time therefore also sets the time of the next recheck.
class Clock {
 public:
  explicit Clock(LocalTime now) : now_(now) {}

  /// Whether that second has begun.
  bool reached(Second moment);
  /// A date of a rule, see parse_date(); a time alone is today's.
  std::optional<LocalTime> date(const std::string& text);
  /// The time until the next moment that lies whole intervals before or after `origin`. None if
  /// that is not a date. It sets no recheck, because it is for actions that begin immediately.
  std::optional<Duration> until_next(const std::string& origin, Duration interval) const;
  /// The time as a value that an action records. It sets no recheck, so never decide by it.
  Second stamp() const { return second_of(now_); }
  /// Whether a <date_spec> holds.
  bool matches(pugi::xml_node date_spec);

  /// When the first of the answers becomes another; nothing: they stay.
  std::optional<WallTime> next_change() const;
  /// Whether all answers so far are also those of that moment. In doubt, they are not.
  bool holds_at(const LocalTime& moment) const;

 private:
  void note(Second moment);

  LocalTime now_;
  bool was_read_ = false;
  std::optional<Second> next_;
};

}  // namespace mainstay::cib
