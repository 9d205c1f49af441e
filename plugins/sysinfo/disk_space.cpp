// SPDX-License-Identifier: Apache-2.0
#include "plugins/sysinfo/disk_space.h"

#include <algorithm>

#include "core/base/number.h"
#include "core/base/text.h"

namespace mainstay::sysinfo {

constexpr std::int64_t kMegabyte = 1 << 20;

std::optional<std::int64_t> unit_bytes(std::string_view unit) {
  const std::string given = lower_case(unit);
  std::int64_t bytes = 1;
  for (const std::string letter : {"b", "k", "m", "g", "t", "p"}) {
    if (given == letter || given == letter + "b" || given == letter + "i" ||
        given == letter + "ib") {
      return bytes;
    }
    bytes *= 1024;
  }
  return std::nullopt;
}

std::optional<std::int64_t> parse_megabytes(std::string_view size, std::int64_t default_unit) {
  constexpr double kMaxBytes = 1e18;
  std::string_view suffix = size;
  const std::optional<double> parsed = take_number<double>(suffix);
  const double number = parsed.value_or(0);
  const auto unit = suffix.empty() ? default_unit : unit_bytes(suffix);
  const double bytes = number * static_cast<double>(unit.value_or(0));
  if (!parsed || !unit || !(bytes >= 0 && bytes <= kMaxBytes)) {
    return std::nullopt;
  }
  return static_cast<std::int64_t>(bytes) / kMegabyte;
}

std::int64_t in_unit(std::int64_t megabytes, std::int64_t unit) {
  // Some network filesystems report more free bytes than 63 bits hold.
  return std::min(megabytes, INT64_MAX / kMegabyte) * kMegabyte / unit;
}

std::string disk_attribute(std::string path) {
  if (path == "/") {
    return "root_free";
  }
  path.erase(0, path.find_first_not_of('/'));
  std::replace(path.begin(), path.end(), '/', '_');
  return path + "_free";
}

}  // namespace mainstay::sysinfo
