// SPDX-License-Identifier: Apache-2.0
#include "core/base/printable.h"

#include <gtest/gtest.h>

#include "core/base/log.h"

namespace mainstay {
namespace {

TEST(Printable, KeepsValidText) {
  EXPECT_EQ(printable("Gerät … 😀"), "Gerät … 😀");
}

TEST(Printable, ReplacesWhatJournalctlCallsBinary) {
  EXPECT_EQ(printable("Ger\xE4t"), "Ger?t");
  EXPECT_EQ(printable("cut \xE2\x80"), "cut ??");
  EXPECT_EQ(printable("\xC0\xAF \xED\xA0\x80 \xEF\xBF\xBF \xC2\x9B"), "?? ??? ??? ??");
  EXPECT_EQ(printable("a\nb\r\x1B[2J"), "a\\nb??[2J");
}

TEST(Printable, IsEveryLineOfTheLog) {
  testing::internal::CaptureStderr();
  log(LogLevel::error, "test", "two\nlines", {{"reason", "Ger\xE4t"}});
  EXPECT_EQ(testing::internal::GetCapturedStderr(), "<3>two\\nlines reason=\"Ger?t\" event=test\n");
}

}  // namespace
}  // namespace mainstay
