// SPDX-License-Identifier: Apache-2.0
// The characters of UTF-8 text.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace mainstay {

/// Removes the first character from `text`. If `text` does not begin with valid UTF-8, it stays
/// unchanged and the result is empty. Overlong forms and surrogates are invalid.
std::optional<char32_t> take_character(std::string_view& text);

void append_character(std::string& text, char32_t character);

}  // namespace mainstay
