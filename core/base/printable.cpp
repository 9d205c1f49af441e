// SPDX-License-Identifier: Apache-2.0
#include "core/base/printable.h"

#include <array>
#include <bit>

namespace mainstay {
namespace {

bool is_printable_code_point(char32_t point) {
  const bool is_control = point < 0x20 || (point >= 0x7F && point <= 0x9F);
  const bool is_surrogate = point >= 0xD800 && point <= 0xDFFF;
  const bool is_noncharacter = (point >= 0xFDD0 && point <= 0xFDEF) || (point & 0xFFFEU) == 0xFFFE;
  return !is_control && !is_surrogate && !is_noncharacter && point <= 0x10FFFF;
}

/// The number of bytes of the printable character at the start of `text`; 0 if there is none.
std::size_t printable_length(std::string_view text) {
  const auto first = static_cast<unsigned char>(text.front());
  const auto length = static_cast<std::size_t>(std::countl_one(first));
  if (length == 0) {
    return is_printable_code_point(first) ? 1 : 0;
  }
  if (length == 1 || length > 4 || length > text.size()) {
    return 0;
  }
  char32_t point = first & (0x7FU >> length);
  for (const char each : text.substr(1, length - 1)) {
    const auto byte = static_cast<unsigned char>(each);
    if ((byte & 0xC0U) != 0x80) {
      return 0;
    }
    point = (point << 6U) | (byte & 0x3FU);
  }
  constexpr std::array<char32_t, 5> kSmallestOfLength = {0, 0, 0x80, 0x800, 0x10000};
  return point >= kSmallestOfLength.at(length) && is_printable_code_point(point) ? length : 0;
}

}  // namespace

std::string printable(std::string_view text) {
  std::string line;
  line.reserve(text.size());
  while (!text.empty()) {
    const std::size_t length = printable_length(text);
    if (length > 0) {
      line += text.substr(0, length);
    } else {
      line += text.front() == '\n' ? "\\n" : "?";
    }
    text.remove_prefix(length > 0 ? length : 1);
  }
  return line;
}

}  // namespace mainstay
