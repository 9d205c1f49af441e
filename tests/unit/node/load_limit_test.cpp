// SPDX-License-Identifier: Apache-2.0
#include "core/node/load_limit.h"

#include <gtest/gtest.h>

namespace mainstay::node {
namespace {

TEST(LoadLimit, FallsInPacemakersSteps) {
  const auto limit = [](double average, std::size_t usual = 0) {
    return action_limit_at({.average = average, .processors = 10}, 80, usual);
  };
  EXPECT_EQ(limit(9.5), std::nullopt);
  EXPECT_EQ(limit(9.7), 10U);
  EXPECT_EQ(limit(13), 5U);
  EXPECT_EQ(limit(16.1), 1U);
  EXPECT_EQ(limit(9.7, 6), 3U);
  EXPECT_EQ(limit(13, 2), 1U);
}

TEST(LoadLimit, IsLowerForOneProcessor) {
  EXPECT_EQ(action_limit_at({.average = 0.6, .processors = 1}, 80, 0), 1U);
}

}  // namespace
}  // namespace mainstay::node
