// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/pseudo/numbers.h"

#include <algorithm>

#include "core/agent/mainstay_agent_values.h"
#include "core/base/number.h"

namespace mainstay::pseudo {

std::optional<long> read_number(std::string_view text) {
  const auto value = parse_number<long>(text);
  constexpr long kMax = 1'000'000;  // a score; products of two fit
  return value >= -kMax && value <= kMax ? value : std::nullopt;
}

std::optional<std::chrono::milliseconds> read_interval(std::string_view text) {
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  const auto number = read_number(text.substr(0, digits));
  const auto unit = agent::detail::time_unit(text.substr(digits));
  return number && unit ? std::optional(*number * *unit) : std::nullopt;
}

}  // namespace mainstay::pseudo
