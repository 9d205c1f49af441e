// SPDX-License-Identifier: Apache-2.0
#include "core/base/time.h"

#include <array>
#include <ctime>

#include "core/base/format.h"
#include "core/base/unix_time.h"

namespace mainstay {
namespace {

std::tm calendar_of(WallTime when, Zone zone) {
  const std::time_t seconds = to_unix_seconds(when);
  std::tm parts{};
  if (zone == Zone::utc) {
    ::gmtime_r(&seconds, &parts);
  } else {
    ::tzset();  // localtime_r alone keeps the zone of the first call, which may have changed.
    ::localtime_r(&seconds, &parts);
  }
  return parts;
}

}  // namespace

LocalTime in_local_zone(WallTime when) {
  return {when, std::chrono::seconds(calendar_of(when, Zone::local).tm_gmtoff)};
}

std::string date_text(WallTime when, Zone zone, const char* pattern) {
  const std::tm parts = calendar_of(when, zone);
  std::array<char, 128> text{};
  return {text.data(), std::strftime(text.data(), text.size(), pattern, &parts)};
}

std::string iso_text(const LocalTime& moment) {
  const std::string text = date_text(moment.utc + moment.offset, Zone::utc, "%Y-%m-%d %H:%M:%S");
  const auto minutes = std::chrono::abs(moment.offset).count() / 60;
  return minutes == 0 ? text + "Z"
                      : formatted("{} {}{:02}:{:02}", text, moment.offset.count() < 0 ? '-' : '+',
                                  minutes / 60, minutes % 60);
}

}  // namespace mainstay
