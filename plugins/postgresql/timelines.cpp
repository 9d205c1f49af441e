// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/timelines.h"

#include <algorithm>
#include <limits>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"

namespace mainstay::postgresql {

Position parse_position(std::string_view text) {
  const auto high = parse_number<std::uint32_t>(take_until(text, '/'), 16);
  const auto low = parse_number<std::uint32_t>(text, 16);
  return high && low ? Position{*high} << 32U | *low : 0;
}

std::string position_text(Position position) {
  return formatted("{:X}/{:X}", position >> 32U, position & 0xFFFFFFFFU);
}

std::optional<Position> segment_start(std::string_view name, std::uint64_t segment_size) {
  const auto number =
      name.size() == 24 ? parse_number<std::uint64_t>(name.substr(8), 16) : std::nullopt;
  return number ? std::optional((*number >> 32U << 32U) + (*number & 0xFFFFFFFFU) * segment_size)
                : std::nullopt;
}

std::string history_file(Timeline timeline) {
  return formatted("{:08X}.history", timeline);
}

History parse_history(Timeline timeline, std::string_view text) {
  History history;
  while (!text.empty()) {
    std::string_view line = take_until(text, '\n');
    if (const auto parent = parse_number<Timeline>(take_until(line, '\t'))) {
      history.push_back({*parent, parse_position(take_until(line, '\t'))});
    }
  }
  history.push_back({timeline, std::numeric_limits<Position>::max()});
  return history;
}

Position fork_point(const History& one, const History& other) {
  Position fork = 0;
  for (std::size_t i = 0; i < std::min(one.size(), other.size()); ++i) {
    if (one[i].timeline != other[i].timeline) {
      break;
    }
    fork = std::min(one[i].end, other[i].end);
    if (one[i].end != other[i].end) {
      break;
    }
  }
  return fork;
}

}  // namespace mainstay::postgresql
