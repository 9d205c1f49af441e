// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/mon_sections.h"

#include <gmock/gmock.h>

namespace mainstay::report {
namespace {

TEST(MonSections, AreNamedFromLeftToRight) {
  Sections sections = Sections::usual(false);
  EXPECT_TRUE(sections.has(Section::nodes));
  EXPECT_FALSE(sections.has(Section::bans));
  ASSERT_TRUE(sections.include("none,dc,bans:cli-", false));
  EXPECT_TRUE(sections.has(Section::dc));
  EXPECT_TRUE(sections.has(Section::bans));
  EXPECT_FALSE(sections.has(Section::nodes));
  EXPECT_EQ(sections.ban_prefix(), "cli-");
  ASSERT_TRUE(sections.include("default", false));
  EXPECT_TRUE(sections.has(Section::nodes));
  ASSERT_TRUE(sections.exclude("summary,nodes"));
  EXPECT_FALSE(sections.has(Section::dc));
  EXPECT_TRUE(sections.has(Section::resources));
}

TEST(MonSections, AreAllInXml) {
  const Sections sections = Sections::usual(true);
  EXPECT_TRUE(sections.has(Section::stack));
  EXPECT_TRUE(sections.has(Section::bans));
}

TEST(MonSections, AreListedForWhoNamesNone) {
  Sections sections;
  const Status done = sections.include("nodes,bogus", false);
  ASSERT_FALSE(done);
  EXPECT_THAT(done.error().context, testing::HasSubstr("attributes, bans[:PREFIX], counts, dc"));
  EXPECT_FALSE(sections.exclude("default"));
}

}  // namespace
}  // namespace mainstay::report
