// SPDX-License-Identifier: Apache-2.0
#include "core/fencing/watchdog_record.h"

#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::fencing {
namespace {

TEST(WatchdogRecord, FollowsTheTimeoutOfOneNode) {
  auto document =
      test::Cib{.epoch = 1, .nodes = {test::node(1, "a"), test::node(2, "b")}}.document();
  using Timeout = std::optional<std::string>;
  for (const Timeout& timeout : {Timeout("5"), Timeout("10"), Timeout()}) {
    ASSERT_TRUE(document.apply(record_watchdog(document, "a", timeout), {}, {}));
    EXPECT_EQ(recorded_watchdog(document, "a"), timeout);
    EXPECT_EQ(recorded_watchdog(document, "b"), std::nullopt);
    EXPECT_TRUE(record_watchdog(document, "a", timeout).empty());
  }
  EXPECT_TRUE(record_watchdog(document, "unlisted", "5").empty());
}

TEST(WatchdogRecord, KeepsOtherAttributesInItsSet) {
  const test::Element node = test::node(1, "a").params({{"rack", "7", "rack"}}, "nodes-1-watchdog");
  auto document = test::Cib{.epoch = 1, .nodes = {node}}.document();
  using Timeout = std::optional<std::string>;
  EXPECT_EQ(recorded_watchdog(document, "a"), std::nullopt);
  for (const Timeout& timeout : {Timeout("5"), Timeout("10"), Timeout()}) {
    ASSERT_TRUE(document.apply(record_watchdog(document, "a", timeout), {}, {}));
    EXPECT_EQ(recorded_watchdog(document, "a"), timeout);
    EXPECT_NE(document.text().find("rack"), std::string::npos);
  }
}

TEST(WatchdogObstacle, ALostNodeMustLoseQuorum) {
  const auto obstacle = [](std::size_t nodes, model::QuorumOptions options) {
    model::View view;
    view.configured.resize(nodes);
    view.quorum = options;
    return watchdog_obstacle(view).value_or("");
  };
  EXPECT_EQ(obstacle(3, {}), "");
  EXPECT_EQ(obstacle(2, {.device_votes = 1}), "");
  EXPECT_NE(obstacle(2, {.two_node = true}), "");
  EXPECT_NE(obstacle(1, {.device_votes = 1}), "");
  EXPECT_NE(obstacle(5, {.shrinks = true}).find("last_man_standing"), std::string::npos);
}

}  // namespace
}  // namespace mainstay::fencing
