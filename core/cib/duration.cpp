// SPDX-License-Identifier: Apache-2.0
// See duration.h.
#include "core/cib/duration.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <string>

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

/// 0: no such unit. As Pacemaker, only the beginning of the word counts.
std::int64_t unit_of(std::string_view word) {
  if (word.starts_with("ms")) {
    return 1;
  }
  if (word.empty() || word[0] == 's' || word[0] == '.') {
    return kSecond;
  }
  return word[0] == 'm' ? kMinute : word[0] == 'h' ? kHour : 0;
}

std::string_view trimmed(std::string_view text) {
  constexpr const char* kBlanks = " \t\n\r\f\v";
  const std::size_t begin = text.find_first_not_of(kBlanks);
  return begin == std::string_view::npos
             ? std::string_view()
             : text.substr(begin, text.find_last_not_of(kBlanks) - begin + 1);
}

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
  const auto begin = text.find_first_not_of(" \t");
  if (begin == std::string_view::npos) {
    return std::nullopt;
  }
  text.remove_prefix(begin);
  if (text == "INFINITY" || text == "+INFINITY") {
    return Duration(model::kInfinity * kSecond);
  }
  if (text[0] == 'P') {
    return parse_iso_duration(text);
  }
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc()) {
    return std::nullopt;
  }
  std::string unit(end, text.data() + text.size());
  std::erase_if(unit, [](unsigned char c) { return std::isspace(c) != 0; });
  if (unit.starts_with("us")) {
    return Duration(number / 1000);
  }
  const std::int64_t milliseconds = unit_of(unit);
  return milliseconds == 0 ? std::nullopt : times(number, milliseconds);
}

bool is_plain_duration(std::string_view text) {
  constexpr auto kUnits = std::to_array<std::string_view>(
      {"", "us", "usec", "ms", "msec", "s", "sec", "m", "min", "h", "hr"});
  constexpr std::int64_t kMost = 1'000'000'000'000;
  text = trimmed(text);
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const auto digits = static_cast<std::size_t>(end - text.data());
  return error == std::errc() && number >= 0 && number <= kMost &&
         std::find(kUnits.begin(), kUnits.end(), trimmed(text.substr(digits))) != kUnits.end();
}

bool is_duration(std::string_view text) {
  const bool is_iso = text.size() > 2 && text.front() == 'P' &&
                      text.find_first_not_of("PT0123456789.YMWDHS") == std::string_view::npos;
  return is_iso || is_plain_duration(text);
}

}  // namespace mainstay::cib
