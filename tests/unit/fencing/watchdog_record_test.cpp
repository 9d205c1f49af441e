// SPDX-License-Identifier: Apache-2.0
#include "core/fencing/watchdog_record.h"

#include <gtest/gtest.h>

namespace mainstay::fencing {
namespace {

TEST(WatchdogRecord, FollowsTheTimeoutOfOneNode) {
  auto document = cib::Document::parse(
      "<cib epoch='1' admin_epoch='0' num_updates='0'><configuration><crm_config/><nodes>"
      "<node id='1' uname='a'/><node id='2' uname='b'/></nodes><resources/><constraints/>"
      "</configuration><status/></cib>",
      "test");
  ASSERT_TRUE(document);
  using Timeout = std::optional<std::string>;
  for (const Timeout& timeout : {Timeout("5"), Timeout("10"), Timeout()}) {
    ASSERT_TRUE(document->apply(record_watchdog(*document, "a", timeout), {}, {}));
    EXPECT_EQ(recorded_watchdog(*document, "a"), timeout);
    EXPECT_EQ(recorded_watchdog(*document, "b"), std::nullopt);
    EXPECT_TRUE(record_watchdog(*document, "a", timeout).empty());
  }
  EXPECT_TRUE(record_watchdog(*document, "unlisted", "5").empty());
}

}  // namespace
}  // namespace mainstay::fencing
