// SPDX-License-Identifier: Apache-2.0
// Numbers in text. None of these functions skips spaces or accepts a plus sign. Each returns none
// if the number does not fit its type.
#pragma once

#include <charconv>
#include <optional>
#include <string_view>
#include <type_traits>

namespace mainstay {

/// Removes the number from the beginning of `text`. `base` applies to integers.
template <class Number>
std::optional<Number> take_number(std::string_view& text, [[maybe_unused]] int base = 10) {
  Number number{};
  std::from_chars_result result{};
  if constexpr (std::is_integral_v<Number>) {
    result = std::from_chars(text.data(), text.data() + text.size(), number, base);
  } else {
    result = std::from_chars(text.data(), text.data() + text.size(), number);
  }
  text.remove_prefix(static_cast<std::size_t>(result.ptr - text.data()));
  return result.ec == std::errc() ? std::optional(number) : std::nullopt;
}

/// The number with which `text` begins, whatever follows it.
template <class Number>
std::optional<Number> leading_number(std::string_view text, int base = 10) {
  return take_number<Number>(text, base);
}

/// The number of which the whole text consists.
template <class Number>
std::optional<Number> parse_number(std::string_view text, int base = 10) {
  const std::optional<Number> number = take_number<Number>(text, base);
  return text.empty() ? number : std::nullopt;
}

}  // namespace mainstay
