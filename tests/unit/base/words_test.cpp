// SPDX-License-Identifier: Apache-2.0
#include "core/base/words.h"

#include <gtest/gtest.h>

namespace mainstay {
namespace {

TEST(TakeUntil, LeavesWhatFollowsTheSeparator) {
  std::string_view text = "a::b";
  EXPECT_EQ(take_until(text, ':'), "a");
  EXPECT_EQ(take_until(text, ':'), "");
  EXPECT_EQ(text, "b");
  EXPECT_EQ(take_until(text, ':'), "b");
  EXPECT_EQ(text, "");
}

TEST(ParseOptions, TakesANameOnce) {
  const Options expected{{"a", "1"}, {"b", ""}};
  EXPECT_EQ(*parse_options({"a=1", "b=", "a=1"}), expected);
  for (const Strings& bad : {Strings{"a"}, Strings{"=1"}, Strings{"a=1", "a=2"}}) {
    EXPECT_FALSE(parse_options(bad)) << quoted_list(bad);
  }
}

}  // namespace
}  // namespace mainstay
