// SPDX-License-Identifier: Apache-2.0
#include "core/membership/send_queue.h"

#include <gtest/gtest.h>

namespace mainstay::membership {
namespace {

TEST(SendQueue, LimitsTheNumberOfPayloads) {
  SendQueue queue;
  for (std::size_t count = 1; count <= SendQueue::kMaxCount; ++count) {
    ASSERT_TRUE(queue.push(std::to_string(count)));
    ASSERT_EQ(queue.more_than_half_full(), count > SendQueue::kMaxCount / 2);
  }
  const Status refused = queue.push("");
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Errc::limit_exceeded);
  EXPECT_EQ(queue.size(), SendQueue::kMaxCount);
  EXPECT_EQ(queue.front(), "1");
}

TEST(SendQueue, LimitsTheBytesAndRegainsThoseThatWereSent) {
  SendQueue queue;
  ASSERT_TRUE(queue.push("ab"));
  ASSERT_TRUE(queue.push(std::string(SendQueue::kMaxBytes - 2, 'x')));
  EXPECT_TRUE(queue.more_than_half_full());
  EXPECT_FALSE(queue.push("c"));
  queue.pop();
  EXPECT_FALSE(queue.push("cde"));
  EXPECT_TRUE(queue.push("cd"));
}

}  // namespace
}  // namespace mainstay::membership
