// SPDX-License-Identifier: Apache-2.0
#include "core/base/log.h"

#include <gtest/gtest.h>

#include "core/base/log_line.h"

namespace mainstay {
namespace {

TEST(Log, QuotesOnlyValuesThatNeedIt) {
  EXPECT_EQ(render_fields({{"resource", "VIP"}, {"reason", "two words"}, {"none", ""}}),
            R"(resource=VIP reason="two words" none="")");
}

TEST(Log, NeverLetsAValueStartANewLine) {
  EXPECT_EQ(render_fields({{"reason", "a\nb\x01\"c\""}}), R"(reason="a\nb?\"c\"")");
}

TEST(Log, IsReadAsItWasWritten) {
  const LogFields fields{{"resource", "VIP"}, {"reason", "a=b \"c\"\nd"}, {"none", ""}};
  const LogLine line = parse_log_line("it failed (x-y=1 is fine) " + render_fields(fields));
  EXPECT_EQ(line.message, "it failed (x-y=1 is fine)");
  EXPECT_EQ(line.fields, fields);
  EXPECT_EQ(parse_log_line("no fields").message, "no fields");
  EXPECT_EQ(parse_log_line("cut reason=\"short").fields[0].second, "short");
}

TEST(LogLine, IsRecognizedByItsEventOrByTheTextOfAnOlderRelease) {
  const LogLine current = parse_log_line("reworded rc=1 event=action_failed");
  EXPECT_EQ(current.event, "action_failed");
  EXPECT_EQ(current.fields, (LogFields{{"rc", "1"}}));
  EXPECT_EQ(parse_log_line("an action failed rc=1").event, "action_failed");
  EXPECT_EQ(parse_log_line(R"(other reason="x event=audit")").event, "");
}

}  // namespace
}  // namespace mainstay
