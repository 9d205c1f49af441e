// SPDX-License-Identifier: Apache-2.0
#include "core/cib/date.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <ctime>
#include <string_view>

#include "core/cib/tree.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {
namespace {

using std::chrono::days;
using std::chrono::hours;
using std::chrono::minutes;
using std::chrono::months;
using std::chrono::seconds;
using std::chrono::sys_days;
using std::chrono::weekday;
using std::chrono::year;
using std::chrono::year_month_day;

using Seconds = std::chrono::sys_seconds;

/// What the clocks of the place show, as if it were UTC.
Seconds shown(const LocalTime& moment) {
  return std::chrono::floor<seconds>(moment.utc) + moment.offset;
}

LocalTime moment_of(Seconds shown, seconds offset) {
  return {WallTime{shown - offset}, offset};
}

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/// Takes a number of at most `width` digits off the front.
std::optional<int> take_number(std::string_view& text, std::size_t width) {
  std::size_t end = 0;
  while (end < text.size() && end < width && is_digit(text[end])) {
    ++end;
  }
  if (end == 0) {
    return std::nullopt;
  }
  const int value = parse_int(text.substr(0, end), 0);
  text.remove_prefix(end);
  return value;
}

bool take(std::string_view& text, char c) {
  const bool found = !text.empty() && text.front() == c;
  text.remove_prefix(found ? 1 : 0);
  return found;
}

/// hh[[:]mm[[:]ss]]
std::optional<seconds> take_time(std::string_view& text) {
  seconds sum{0};
  seconds unit = hours(1);
  for (const int limit : {24, 59, 59}) {
    const auto value = take_number(text, 2);
    if (!value) {
      break;
    }
    if (*value > limit) {
      return std::nullopt;
    }
    sum += *value * unit;
    unit /= 60;
    take(text, ':');
  }
  return unit == hours(1) || sum > days(1) ? std::nullopt : std::optional(sum);
}

/// The zone after a time; `fallback` if there is none.
std::optional<seconds> take_zone(std::string_view text, seconds fallback) {
  if (take(text, '.')) {  // parts of a second do not count
    text.remove_prefix(std::min(text.find_first_not_of("0123456789"), text.size()));
  }
  while (take(text, ' ')) {
  }
  if (text.empty()) {
    return fallback;
  }
  if (take(text, 'Z')) {
    return seconds(0);
  }
  const bool west = text.front() == '-';
  if (!west && text.front() != '+') {
    return std::nullopt;
  }
  text.remove_prefix(1);
  const auto offset = take_time(text);
  return offset ? std::optional(west ? -*offset : *offset) : std::nullopt;
}

std::optional<sys_days> day_of_week_date(int number, int week, int day) {
  // The first week is the one with the fourth of January.
  const sys_days fourth = year(number) / std::chrono::January / 4;
  const sys_days monday = fourth - (weekday(fourth) - std::chrono::Monday);
  const sys_days found = monday + days((week - 1) * 7 + day - 1);
  const sys_days last = year(number) / std::chrono::December / 28;  // always in the last week
  const bool valid = week >= 1 && day >= 1 && day <= 7 && monday + days((week - 1) * 7) <= last;
  return valid ? std::optional(found) : std::nullopt;
}

std::optional<sys_days> day_of_year_date(int number, int day) {
  const sys_days first = year(number) / std::chrono::January / 1;
  const sys_days found = first + days(day - 1);
  return day >= 1 && year_month_day(found).year() == year(number) ? std::optional(found)
                                                                  : std::nullopt;
}

std::optional<sys_days> day_of_month_date(int number, int month, int day) {
  const year_month_day date{year(number), std::chrono::month(static_cast<unsigned>(month)),
                            std::chrono::day(static_cast<unsigned>(day))};
  return date.ok() ? std::optional(sys_days(date)) : std::nullopt;
}

std::optional<sys_days> take_day(std::string_view& text) {
  const auto number = take_number(text, 4);
  if (!number || *number < 1) {
    return std::nullopt;
  }
  if (!take(text, '-')) {  // YYYYMMDD
    const auto month = take_number(text, 2);
    const auto day = take_number(text, 2);
    return month && day ? day_of_month_date(*number, *month, *day) : std::nullopt;
  }
  const bool weekly = take(text, 'W');
  const int first = take_number(text, 3).value_or(0);
  const bool full = take(text, '-');
  const int second = full ? take_number(text, 2).value_or(0) : 0;
  if (weekly) {
    return day_of_week_date(*number, first, second);
  }
  return full ? day_of_month_date(*number, first, second) : day_of_year_date(*number, first);
}

/// "5", "5-9", "5-" or "-9". As in Pacemaker, what is no range does not count.
bool is_in_range(std::string_view range, int value) {
  const auto low = take_number(range, 9);
  const bool open = take(range, '-');
  const auto high = open ? take_number(range, 9) : low;
  const bool valid = range.empty() && (low || high);
  return !valid || (value >= low.value_or(value) && value <= high.value_or(value));
}

/// A moment as a calendar shows it.
std::tm calendar(Seconds shown) {
  const std::time_t moment = shown.time_since_epoch().count();
  std::tm t{};
  gmtime_r(&moment, &t);
  return t;
}

int week_of(const std::tm& t, const char* format) {
  std::array<char, 8> text{};
  std::strftime(text.data(), text.size(), format, &t);
  return parse_int(text.data(), 0);
}

template <typename Unit>
Seconds next(Seconds from) {
  return std::chrono::floor<Unit>(from) + Unit(1);
}

Seconds next_week(Seconds from) {
  const sys_days day = std::chrono::floor<days>(from);
  return day + days(7) - (weekday(day) - std::chrono::Monday);
}

Seconds next_month(Seconds from) {
  const year_month_day date(std::chrono::floor<days>(from));
  return sys_days((date.year() / date.month() + months(1)) / 1);
}

Seconds next_year(Seconds from) {
  const year_month_day date(std::chrono::floor<days>(from));
  return sys_days((date.year() + std::chrono::years(1)) / std::chrono::January / 1);
}

/// What a <date_spec> may limit.
struct DateField {
  const char* name;
  int (*value)(const std::tm&);
  Seconds (*next)(Seconds);  ///< when it may have another value

  bool holds(std::string_view range, Seconds moment) const {
    return is_in_range(range, value(calendar(moment)));
  }
};

constexpr std::array<DateField, 10> kDateFields = {
    {{"seconds", [](const std::tm& t) { return t.tm_sec; }, next<seconds>},
     {"minutes", [](const std::tm& t) { return t.tm_min; }, next<minutes>},
     {"hours", [](const std::tm& t) { return t.tm_hour; }, next<hours>},
     {"monthdays", [](const std::tm& t) { return t.tm_mday; }, next<days>},
     {"weekdays", [](const std::tm& t) { return t.tm_wday == 0 ? 7 : t.tm_wday; }, next<days>},
     {"yeardays", [](const std::tm& t) { return t.tm_yday + 1; }, next<days>},
     {"weeks", [](const std::tm& t) { return week_of(t, "%V"); }, next_week},
     {"months", [](const std::tm& t) { return t.tm_mon + 1; }, next_month},
     {"weekyears", [](const std::tm& t) { return week_of(t, "%G"); }, next_week},
     {"years", [](const std::tm& t) { return t.tm_year + 1900; }, next_year}}};

/// A search for a moment ends after so many steps, early rather than late.
constexpr int kSteps = 400;

/// When a field that is in its range leaves it.
Seconds end_of_range(const DateField& field, std::string_view range, Seconds from) {
  for (int step = 0; step < kSteps && field.holds(range, from); ++step) {
    from = field.next(from);
  }
  return from;
}

/// As long as a field is out of its range nothing else matters: the earliest moment at which all
/// those that are may be in theirs; `from` if none is.
Seconds next_chance(pugi::xml_node spec, Seconds from) {
  Seconds chance = from;
  for (const DateField& field : kDateFields) {
    const std::string_view range = value_of(spec, field.name);
    if (!range.empty() && !field.holds(range, from)) {
      chance = std::max(chance, field.next(from));
    }
  }
  return chance;
}

}  // namespace

std::optional<LocalTime> parse_date(const std::string& text, const LocalTime& now) {
  std::string_view rest = text;
  sys_days day = std::chrono::floor<days>(shown(now));
  if (text == "epoch") {
    return LocalTime{};
  }
  const bool time_alone = take(rest, 'T') || (rest.size() > 2 && rest[2] == ':');
  if (!time_alone) {
    const auto given = take_day(rest);
    if (!given) {
      return std::nullopt;
    }
    day = *given;
    if (rest.empty()) {
      return moment_of(day, seconds(0));
    }
    if (!take(rest, 'T') && !take(rest, ' ')) {
      return std::nullopt;
    }
  }
  const auto time = take_time(rest);
  const auto offset = take_zone(rest, now.offset);
  return time && offset ? std::optional(moment_of(day + *time, *offset)) : std::nullopt;
}

bool matches_date_spec(pugi::xml_node spec, const LocalTime& moment) {
  return next_chance(spec, shown(moment)) == shown(moment);
}

std::optional<LocalTime> next_change_of(pugi::xml_node date_spec, const LocalTime& moment) {
  const Seconds from = shown(moment);
  std::optional<Seconds> change;
  if (matches_date_spec(date_spec, moment)) {
    for (const DateField& field : kDateFields) {
      if (const std::string_view range = value_of(date_spec, field.name); !range.empty()) {
        const Seconds end = end_of_range(field, range, from);
        change = std::min(change.value_or(end), end);
      }
    }
  } else {
    Seconds before = from;
    change = next_chance(date_spec, from);
    for (int step = 1; step < kSteps && *change != before; ++step) {
      before = *change;
      change = next_chance(date_spec, before);
    }
  }
  return change ? std::optional(moment_of(*change, moment.offset)) : std::nullopt;
}

LocalTime next_midnight(const LocalTime& moment) {
  return moment_of(next<days>(shown(moment)), moment.offset);
}

LocalTime add_duration(const LocalTime& start, pugi::xml_node duration) {
  const auto get = [&](const char* name) { return parse_int(value_of(duration, name), 0); };
  const Seconds from = shown(start);
  sys_days day = std::chrono::floor<days>(from);
  const seconds time = from - day;
  const year_month_day date{day};
  const days into_year = day - sys_days(date.year() / std::chrono::January / 1);
  day = sys_days((date.year() + std::chrono::years(get("years"))) / std::chrono::January / 1) +
        into_year;
  if (const int extra = get("months"); extra != 0) {
    const year_month_day moved = year_month_day(day) + months(extra);
    day = moved.ok() ? sys_days(moved) : sys_days(moved.year() / moved.month() / std::chrono::last);
  }
  day += days(get("weeks") * 7 + get("days"));
  return moment_of(
      day + time + hours(get("hours")) + minutes(get("minutes")) + seconds(get("seconds")),
      start.offset);
}

}  // namespace mainstay::cib
