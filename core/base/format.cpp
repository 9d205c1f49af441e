// SPDX-License-Identifier: Apache-2.0
#define FMT_HEADER_ONLY  // the whole library is in this file: no program depends on its package
#include "core/base/format.h"

#include <fmt/format.h>

namespace mainstay {

std::string format_values(fmt::string_view pattern, fmt::format_args values) {
  return fmt::vformat(pattern, values);
}

std::string lower_case(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) {
    c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return lower;
}

std::string join(const std::vector<std::string>& words, std::string_view separator) {
  std::string text;
  for (const std::string& word : words) {
    if (&word != &words.front()) {
      text += separator;
    }
    text += word;
  }
  return text;
}

}  // namespace mainstay
