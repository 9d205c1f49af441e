// SPDX-License-Identifier: Apache-2.0
#include "core/base/printable.h"

#include "core/base/utf8.h"

namespace mainstay {
namespace {

bool is_printable_code_point(char32_t point) {
  const bool is_control = point < 0x20 || (point >= 0x7F && point <= 0x9F);
  const bool is_noncharacter = (point >= 0xFDD0 && point <= 0xFDEF) || (point & 0xFFFEU) == 0xFFFE;
  return !is_control && !is_noncharacter;
}

}  // namespace

std::string printable(std::string_view text) {
  std::string line;
  line.reserve(text.size());
  while (!text.empty()) {
    std::string_view rest = text;
    if (is_printable_code_point(take_character(rest).value_or(0))) {
      line += text.substr(0, text.size() - rest.size());
      text = rest;
    } else {
      line += text.front() == '\n' ? "\\n" : "?";
      text.remove_prefix(1);
    }
  }
  return line;
}

}  // namespace mainstay
