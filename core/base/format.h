// SPDX-License-Identifier: Apache-2.0
// Text from a pattern and values, in the syntax of std::format. The compiler checks the pattern.
// Only format.cpp instantiates the code that formats, because it costs seconds in each unit.
#pragma once

#include <cstdio>
#include <format>
#include <string>
#include <string_view>
#include <vector>

namespace mainstay {

/// For formatted() and print_to(), which have checked that the pattern fits the values.
std::string format_values(std::string_view pattern, std::format_args values);

template <class... Values>
std::string formatted(std::format_string<Values...> pattern, const Values&... values) {
  return mainstay::format_values(pattern.get(), std::make_format_args(values...));
}

/// Like formatted(), to a stream of the C library; what cannot be written is lost, as with printf.
template <class... Values>
void print_to(std::FILE* stream, std::format_string<Values...> pattern, const Values&... values) {
  const std::string text = mainstay::format_values(pattern.get(), std::make_format_args(values...));
  std::fwrite(text.data(), 1, text.size(), stream);
}

/// "a, b, c".
std::string join(const std::vector<std::string>& words, std::string_view separator);

}  // namespace mainstay
