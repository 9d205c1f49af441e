// SPDX-License-Identifier: Apache-2.0
#include "core/base/text.h"

#include <gtest/gtest.h>

#include "core/base/utf8.h"

namespace mainstay {
namespace {

TEST(Text, IsTrimmedAtEitherEnd) {
  EXPECT_EQ(trimmed(" \ta b\r\n"), "a b");
  EXPECT_EQ(trimmed_start("--a-", "-"), "a-");
  EXPECT_EQ(trimmed_end("--a-", "-"), "--a");
  EXPECT_EQ(trimmed(" \n"), "");
  EXPECT_EQ(trimmed({}), "");
}

TEST(Text, HasACaseOnlyInAscii) {
  EXPECT_EQ(lower_case("AZ@[Ä"), "az@[Ä");
  EXPECT_EQ(upper_case("az`{ä"), "AZ`{ä");
  EXPECT_TRUE(equal_ignoring_case("Node1", "nODE1"));
  EXPECT_FALSE(equal_ignoring_case("node1", "node10"));
  EXPECT_FALSE(equal_ignoring_case("[", "{"));
}

TEST(Text, LosesTheMarksOfEditors) {
  EXPECT_EQ(normalized_lines("\uFEFFa\r\nb\rc\n\r\n\uFEFF"), "a\nb\nc\n\n\uFEFF");
}

TEST(Utf8, DecodesEveryEncodedCharacterExceptSurrogates) {
  for (char32_t character = 0; character <= 0x10FFFF; character += character < 0x11000 ? 1 : 251) {
    std::string text;
    append_character(text, character);
    std::string_view rest = text;
    const bool is_surrogate = character >= 0xD800 && character <= 0xDFFF;
    ASSERT_TRUE(take_character(rest) == (is_surrogate ? std::nullopt : std::optional(character)))
        << text;
    ASSERT_EQ(rest.empty(), !is_surrogate);
  }
}

TEST(Utf8, LeavesInvalidBytes) {
  for (const std::string_view bytes : {"", "\x80", "\xC0\xAF", "\xE0\x80\xAF", "\xE2\x82",
                                       "\xE2\x28\xA1", "\xF4\x90\x80\x80", "\xFF"}) {
    std::string_view rest = bytes;
    EXPECT_FALSE(take_character(rest));
    EXPECT_EQ(rest, bytes);
  }
}

}  // namespace
}  // namespace mainstay
