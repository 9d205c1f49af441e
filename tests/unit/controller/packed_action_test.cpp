// SPDX-License-Identifier: Apache-2.0
#include "core/controller/local/packed_action.h"

#include <gtest/gtest.h>

namespace mainstay::controller {
namespace {

TEST(PackedAction, GivesBackWhatItWasGiven) {
  DispatchedAction action{.key = "1:2:0:uuid",
                          .node = "node1",
                          .resource = "VIP",
                          .task = "monitor",
                          .agent = {"ocf", "heartbeat", "IPaddr2"},
                          .interval = Duration{10'000},
                          .timeout = Duration{20'000},
                          .on_fail = "restart",
                          .parameters = {{"empty", ""}, {"odd", std::string("\0\xFF\n", 3)}},
                          .meta = {{"name", "monitor"}}};
  using Names = std::optional<std::vector<std::string>>;
  for (const Names& own : {Names(), Names(std::in_place), Names(std::in_place, 200, "depth")}) {
    for (const std::size_t length : {0U, 127U, 128U, 16'383U, 16'384U, 3'000'000U}) {
      action.own_parameters = own;
      action.parameters["long"] = std::string(length, 'x');
      EXPECT_TRUE(PackedAction(action).unpacked() == action) << length;
    }
  }
  const PackedAction packed(action);
  EXPECT_EQ(packed.resource(), "VIP");
  EXPECT_EQ(packed.task(), "monitor");
  EXPECT_TRUE(PackedAction(DispatchedAction()).unpacked() == DispatchedAction());
}

}  // namespace
}  // namespace mainstay::controller
