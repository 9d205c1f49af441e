// SPDX-License-Identifier: Apache-2.0
#include "core/base/format.h"

namespace mainstay {

std::string format_values(std::string_view pattern, std::format_args values) {
  return std::vformat(pattern, values);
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
