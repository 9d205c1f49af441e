// SPDX-License-Identifier: Apache-2.0
// See duration.h.
#include "core/cib/duration.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>

#include "core/base/number.h"
#include "core/base/text.h"
#include "core/cib/value_kind.h"
#include "core/model/score.h"

namespace mainstay::cib {
namespace {

constexpr std::int64_t kSecond = 1'000;
constexpr std::int64_t kMinute = 60 * kSecond;
constexpr std::int64_t kHour = 60 * kMinute;
constexpr std::int64_t kDay = 24 * kHour;
constexpr std::int64_t kLongest = std::int64_t{1'000} * 365 * kDay;

std::optional<Duration> times(std::int64_t number, std::int64_t unit) {
  if (number > kLongest / unit || number < -kLongest / unit) {
    return std::nullopt;
  }
  return Duration(number * unit);
}

/// 0: no such designator. "M" is a month before the "T" and a minute after it.
std::int64_t iso_unit(char designator, bool after_t) {
  switch (designator) {
    case 'Y':
      return 365 * kDay;
    case 'M':
      return after_t ? kMinute : 30 * kDay;
    case 'W':
      return 7 * kDay;
    case 'D':
      return kDay;
    case 'H':
      return kHour;
    case 'S':
      return kSecond;
    default:
      return 0;
  }
}

std::optional<Duration> parse_iso_duration(std::string_view text) {
  const auto parts = split_iso_duration(text);
  if (!parts || parts->empty()) {
    return std::nullopt;
  }
  Duration total{0};
  for (const DurationPart& part : *parts) {
    const std::int64_t unit = iso_unit(part.unit, part.after_t);
    const auto length = unit == 0 ? std::nullopt : times(part.count, unit);
    if (!length) {
      return std::nullopt;
    }
    total += *length;
  }
  return total;
}

struct TimeUnit {
  std::string_view symbol;
  std::string_view name;
  std::int64_t length = 0;  ///< 0: a thousandth of a millisecond
};
constexpr auto kTimeUnits = std::to_array<TimeUnit>({{"us", "usec"},
                                                     {"ms", "msec", 1},
                                                     {"s", "sec", kSecond},
                                                     {"m", "min", kMinute},
                                                     {"h", "hr", kHour}});

}  // namespace

std::optional<std::vector<DurationPart>> split_iso_duration(std::string_view text) {
  if (text.size() < 2 || text.front() != 'P') {
    return std::nullopt;
  }
  std::vector<DurationPart> parts;
  DurationPart part;
  const char* const end = text.data() + text.size();
  for (const char* next = text.data() + 1; next != end; ++next) {
    if (*next == 'T') {
      part.after_t = true;
      continue;
    }
    const auto [rest, error] = std::from_chars(next, end, part.count);
    if (error != std::errc() || rest == end) {
      return std::nullopt;
    }
    next = rest;
    part.unit = *next;
    parts.push_back(part);
  }
  return parts;
}

std::optional<Duration> parse_duration(std::string_view text) {
  text = trimmed_start(text, " \t");
  if (text == "INFINITY" || text == "+INFINITY") {
    return Duration(model::kInfinity * kSecond);
  }
  if (text.starts_with('P')) {
    return parse_iso_duration(text);
  }
  const auto number = mainstay::take_number<std::int64_t>(text);
  if (!number) {
    return std::nullopt;
  }
  std::string word(text);
  std::erase_if(word, [](char c) { return kWhiteSpace.contains(c); });
  if (word.empty() || word[0] == '.') {
    return times(*number, kSecond);
  }
  // As in Pacemaker, only the beginning of the word counts.
  for (const TimeUnit& unit : kTimeUnits) {
    if (word.starts_with(unit.symbol)) {
      return unit.length == 0 ? Duration(*number / 1000) : times(*number, unit.length);
    }
  }
  return std::nullopt;
}

bool is_time_unit(std::string_view word) {
  return word.empty() || std::ranges::any_of(kTimeUnits, [word](const TimeUnit& unit) {
           return word == unit.symbol || word == unit.name;
         });
}

bool is_plain_duration(std::string_view text) {
  constexpr std::int64_t kMost = 1'000'000'000'000;
  text = trimmed(text);
  const auto number = mainstay::take_number<std::int64_t>(text);
  return number && *number >= 0 && *number <= kMost && is_time_unit(trimmed(text));
}

bool is_duration(std::string_view text) {
  const bool is_iso = text.size() > 2 && text.front() == 'P' &&
                      text.find_first_not_of("PT0123456789.YMWDHS") == std::string_view::npos;
  return is_iso || is_plain_duration(text);
}

}  // namespace mainstay::cib
