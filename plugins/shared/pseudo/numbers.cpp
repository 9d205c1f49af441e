// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/pseudo/numbers.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/number.h"

namespace mainstay::pseudo {

std::optional<long> read_number(std::string_view text) {
  const auto value = parse_number<long>(text);
  constexpr long kMax = 1'000'000;  // a score; products of two fit
  return value >= -kMax && value <= kMax ? value : std::nullopt;
}

std::optional<std::chrono::milliseconds> read_interval(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, long>, 8> kUnits = {{{"", 1000},
                                                                        {"s", 1000},
                                                                        {"sec", 1000},
                                                                        {"ms", 1},
                                                                        {"msec", 1},
                                                                        {"m", 60'000},
                                                                        {"min", 60'000},
                                                                        {"h", 3'600'000}}};
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  const auto number = read_number(text.substr(0, digits));
  for (const auto& [unit, length] : kUnits) {
    if (number && text.substr(digits) == unit) {
      return std::chrono::milliseconds(*number * length);
    }
  }
  return std::nullopt;
}

}  // namespace mainstay::pseudo
