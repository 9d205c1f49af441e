// SPDX-License-Identifier: Apache-2.0
// Text made from a pattern and values, in fmt's syntax; the pattern is checked when it is compiled.
// The library itself is compiled once, in format.cpp: in every file that formats it would cost
// seconds.
#pragma once

#include <fmt/core.h>

#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

namespace mainstay {

/// For formatted() and print_to(), which know that the pattern fits the values.
std::string format_values(fmt::string_view pattern, fmt::format_args values);

template <class... Values>
std::string formatted(fmt::format_string<Values...> pattern, const Values&... values) {
  return mainstay::format_values(pattern, fmt::make_format_args(values...));
}

/// Like formatted(), to a stream of the C library; what cannot be written is lost, as with printf.
template <class... Values>
void print_to(std::FILE* stream, fmt::format_string<Values...> pattern, const Values&... values) {
  const std::string text = mainstay::format_values(pattern, fmt::make_format_args(values...));
  std::fwrite(text.data(), 1, text.size(), stream);
}

/// Changes only ASCII letters.
std::string lower_case(std::string_view text);

/// "a, b, c".
std::string join(const std::vector<std::string>& words, std::string_view separator);

}  // namespace mainstay
