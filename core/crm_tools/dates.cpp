// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/dates.h"

#include <charconv>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/date.h"
#include "core/cib/duration.h"

namespace mainstay::cli::crm {
namespace {

/// Between the year 0 and 1970.
constexpr std::int64_t kSecondsToEpoch = 62'135'596'800;

std::string counted(int count, const char* what) {
  return formatted("{} {}{}", count, what, count == 1 ? "" : "s");
}

LocalTime moved(const LocalTime& from, const IsoDuration& by, int direction) {
  pugi::xml_document scratch;
  pugi::xml_node duration = scratch.append_child("duration");
  duration.append_attribute("years") = by.years * direction;
  duration.append_attribute("months") = by.months * direction;
  duration.append_attribute("days") = by.days * direction;
  duration.append_attribute("seconds") = by.seconds * direction;
  return cib::add_duration(from, duration);
}

}  // namespace

std::string date_text(const LocalTime& moment, DateForm form) {
  const std::int64_t epoch = to_unix_seconds(moment.utc);
  switch (form) {
    case DateForm::epoch:
      return std::to_string(epoch);
    case DateForm::seconds:
      return std::to_string(epoch + kSecondsToEpoch);
    case DateForm::local:
      return iso_text(moment);
    case DateForm::ordinal:
      return mainstay::date_text(moment.utc, Zone::utc, "%Y-%j %H:%M:%SZ");
    case DateForm::week:
      return mainstay::date_text(moment.utc, Zone::utc, "%G-W%V-%u %H:%M:%SZ");
    case DateForm::utc:
      break;
  }
  return iso_text({moment.utc});
}

namespace {

/// False: there is no such unit on that side of the "T".
bool add_unit(IsoDuration& duration, int count, char unit, bool of_day) {
  if (unit == 'H' || unit == 'S' || (of_day && unit == 'M')) {
    duration.seconds += count * (unit == 'H' ? 3600 : unit == 'M' ? 60 : 1);
  } else if (!of_day && unit == 'Y') {
    duration.years = count;
  } else if (!of_day && unit == 'M') {
    duration.months = count;
  } else if (!of_day && (unit == 'W' || unit == 'D')) {
    duration.days += unit == 'W' ? count * 7 : count;
  } else {
    return false;
  }
  return true;
}

}  // namespace

std::optional<IsoDuration> IsoDuration::parse(const std::string& text) {
  const auto parts = cib::split_iso_duration(text);
  if (!parts) {
    return std::nullopt;
  }
  IsoDuration duration;
  for (const auto& [count, unit, after_t] : *parts) {
    if (count < -1'000'000 || count > 1'000'000 ||
        !add_unit(duration, static_cast<int>(count), unit, after_t)) {
      return std::nullopt;
    }
  }
  return duration;
}

std::string IsoDuration::text() const {
  std::string text;
  for (const auto& [count, unit] :
       {std::pair(years, "year"), std::pair(months, "month"), std::pair(days, "day")}) {
    if (count != 0) {
      text += (text.empty() ? "" : " ") + counted(count, unit);
    }
  }
  if (seconds == 0 && !text.empty()) {
    return text;
  }
  text += (text.empty() ? "" : " ") + counted(seconds, "second");
  if (seconds < 60) {
    return text;
  }
  std::string parts;
  for (const auto& [count, unit] :
       {std::pair(seconds / 3600, "hour"), std::pair(seconds / 60 % 60, "minute"),
        std::pair(seconds % 60, "second")}) {
    if (count != 0) {
      parts += (parts.empty() ? "" : " ") + counted(count, unit);
    }
  }
  return text + " (" + parts + ")";
}

LocalTime IsoDuration::after(const LocalTime& start) const {
  return moved(start, *this, 1);
}

LocalTime IsoDuration::before(const LocalTime& end) const {
  return moved(end, *this, -1);
}

std::optional<std::pair<LocalTime, LocalTime>> parse_period(const std::string& text,
                                                            const LocalTime& now) {
  const std::size_t slash = text.find('/');
  if (slash == std::string::npos) {
    return std::nullopt;
  }
  const std::string first = text.substr(0, slash);
  const std::string second = text.substr(slash + 1);
  const auto start = cib::parse_date(first, now);
  const auto end = cib::parse_date(second, now);
  const auto before = IsoDuration::parse(first);
  const auto after = IsoDuration::parse(second);
  if (start && (end || after)) {
    return std::pair(*start, end ? *end : after->after(*start));
  }
  return before && end ? std::optional(std::pair(before->before(*end), *end)) : std::nullopt;
}

}  // namespace mainstay::cli::crm
