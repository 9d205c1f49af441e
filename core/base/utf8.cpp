// SPDX-License-Identifier: Apache-2.0
#include "core/base/utf8.h"

#include <iterator>

#include <boost/locale/utf.hpp>

namespace mainstay {

namespace utf = boost::locale::utf;

std::optional<char32_t> take_character(std::string_view& text) {
  std::string_view::iterator next = text.begin();
  const utf::code_point point = utf::utf_traits<char>::decode(next, text.end());
  if (point == utf::illegal || point == utf::incomplete) {
    return std::nullopt;
  }
  text = {next, text.end()};
  return point;
}

void append_character(std::string& text, char32_t character) {
  utf::utf_traits<char>::encode(character, std::back_inserter(text));
}

}  // namespace mainstay
