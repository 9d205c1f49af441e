// SPDX-License-Identifier: Apache-2.0
#include "core/base/time.h"

#include <array>

#include "core/base/unix_time.h"

namespace mainstay {

LocalTime in_local_zone(WallTime when) {
  const std::time_t seconds = to_unix_seconds(when);
  std::tm shown{};
  tzset();  // localtime_r alone keeps the zone of the first call, and rules would use an old one.
  localtime_r(&seconds, &shown);
  return {when, std::chrono::seconds(shown.tm_gmtoff)};
}

std::string date_text(const std::tm& parts, const char* pattern) {
  std::array<char, 128> text{};
  return {text.data(), std::strftime(text.data(), text.size(), pattern, &parts)};
}

}  // namespace mainstay
