// SPDX-License-Identifier: Apache-2.0
#include "core/cib/lineage.h"

#include <gtest/gtest.h>

namespace mainstay::cib {
namespace {

TEST(Lineage, AnAncestorLiesOnTheWayToItsDescendant) {
  const Lineage middle{{1, 0}, {2, 3}};
  EXPECT_TRUE(is_ancestor(middle, {{1, 0}, {2, 4}}));
  EXPECT_TRUE(is_ancestor(middle, {{1, 0}, {2, 3}, {7, 0}}));
  EXPECT_TRUE(is_ancestor(middle, {{2, 9}, {7, 0}})) << "the oldest branch was dropped";
  EXPECT_TRUE(is_ancestor({}, middle));
  EXPECT_FALSE(is_ancestor(middle, middle));
  EXPECT_FALSE(is_ancestor(middle, {}));
  EXPECT_FALSE(is_ancestor(middle, {{1, 0}, {2, 2}, {7, 5}})) << "it lacks the last change";
  EXPECT_FALSE(is_ancestor(middle, {{1, 0}, {7, 5}}));
}

TEST(Lineage, OnlyAValidCommentBehindTheConfigurationCounts) {
  const Lineage lineage{{UINT64_MAX, 0}, {2, 3}};
  const std::string users = "<cib><!-- lineage: 5+5 --></cib>\n";
  EXPECT_EQ(lineage_in(with_lineage(users, lineage)), lineage);
  EXPECT_EQ(lineage_in(users), Lineage());
  for (const char* rest : {"", "1+2", "1+2 ", "1 -->", "x+2 -->", "-1+2 -->"}) {
    EXPECT_EQ(lineage_in(users + "<!-- lineage: " + rest), Lineage()) << rest;
  }
  EXPECT_EQ(lineage_in(with_lineage(users, Lineage(kMaxBranches + 1))), Lineage());
}

}  // namespace
}  // namespace mainstay::cib
