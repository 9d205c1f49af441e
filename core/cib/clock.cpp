// SPDX-License-Identifier: Apache-2.0
#include "core/cib/clock.h"

#include <algorithm>
#include <limits>

#include "core/base/unix_time.h"
#include "core/cib/date.h"

namespace mainstay::cib {

Second second_of(const LocalTime& moment) {
  return to_unix_seconds(moment.utc);
}

Second after(Second moment, Duration time) {
  constexpr std::int64_t kSecond = 1000;
  const Second whole =
      time > Duration(0) ? std::max<Second>((time.count() + kSecond / 2) / kSecond, 1) : 0;
  constexpr Second kLast = std::numeric_limits<Second>::max() - 1;
  return moment > kLast - whole ? kLast : moment + whole;
}

bool Clock::reached(Second moment) {
  was_read_ = true;
  if (second_of(now_) >= moment) {
    return true;
  }
  note(moment);
  return false;
}

std::optional<LocalTime> Clock::date(const std::string& text) {
  was_read_ = true;
  const auto today = parse_date(text, now_);
  const auto tomorrow = parse_date(text, {now_.utc + std::chrono::days(1), now_.offset});
  if (today && tomorrow && today->utc != tomorrow->utc) {
    note(second_of(next_midnight(now_)));
  }
  return today;
}

std::optional<Duration> Clock::until_next(const std::string& origin, Duration interval) const {
  const auto first = parse_date(origin, now_);
  if (!first || interval <= Duration(0)) {
    return std::nullopt;
  }
  const Duration rest = std::chrono::floor<Duration>(first->utc - now_.utc) % interval;
  return rest < Duration(0) ? rest + interval : rest;
}

bool Clock::matches(pugi::xml_node date_spec) {
  was_read_ = true;
  if (const auto change = next_change_of(date_spec, now_)) {
    note(second_of(*change));
  }
  return matches_date_spec(date_spec, now_);
}

void Clock::note(Second moment) {
  next_ = std::min(next_.value_or(moment), moment);
}

bool Clock::holds_at(const LocalTime& moment) const {
  return !was_read_ || (moment.offset == now_.offset && second_of(moment) >= second_of(now_) &&
                        (!next_ || second_of(moment) < *next_));
}

std::optional<WallTime> Clock::next_change() const {
  constexpr Second kNever =
      std::chrono::duration_cast<std::chrono::seconds>(Duration::max()).count();
  return next_ && *next_ < kNever ? std::optional(WallTime(std::chrono::seconds(*next_)))
                                  : std::nullopt;
}

}  // namespace mainstay::cib
