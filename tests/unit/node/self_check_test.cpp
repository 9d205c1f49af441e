// SPDX-License-Identifier: Apache-2.0
#include "core/node/self_check.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mainstay::node {
namespace {

TEST(SelfCheck, ShowsAViolationWhileItLasts) {
  SelfCheck check;
  Invariants invariants;
  invariants.require(true, "this holds");
  check.report(invariants);
  EXPECT_THAT(check.notices(), ::testing::IsEmpty());
  invariants.require(false, "a member is not lost", "node2");
  check.report(invariants);
  EXPECT_THAT(check.notices(), ::testing::ElementsAre(
                                   ::testing::EndsWith("Expected: a member is not lost (node2)")));
  check.report({});
  EXPECT_THAT(check.notices(), ::testing::IsEmpty());
}

}  // namespace
}  // namespace mainstay::node
