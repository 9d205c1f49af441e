// SPDX-License-Identifier: Apache-2.0
// Blanks, case, and the marks that editors leave in a file. Only ASCII letters have a case.
#pragma once

#include <string>
#include <string_view>

namespace mainstay {

inline constexpr std::string_view kWhiteSpace = " \t\n\r\f\v";

/// `text` without any of `characters` at its start, at its end, or at both.
std::string_view trimmed_start(std::string_view text, std::string_view characters = kWhiteSpace);
std::string_view trimmed_end(std::string_view text, std::string_view characters = kWhiteSpace);
std::string_view trimmed(std::string_view text, std::string_view characters = kWhiteSpace);

std::string lower_case(std::string_view text);
std::string upper_case(std::string_view text);
bool equal_ignoring_case(std::string_view one, std::string_view other);

std::string_view without_byte_order_mark(std::string_view text);

/// The content of a text file without a byte order mark, and with LF for CR and CRLF.
std::string normalized_lines(std::string_view text);

}  // namespace mainstay
