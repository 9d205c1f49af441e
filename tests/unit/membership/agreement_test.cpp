// SPDX-License-Identifier: Apache-2.0
#include "core/membership/agreement.h"

#include <gmock/gmock.h>

namespace mainstay::membership {
namespace {

using model::Node;
using model::View;
using testing::Optional;

const RingId kFirst{1, 4};
const RingId kSecond{1, 8};
const RingId kThird{2, 12};
const Process kAlpha{1, 100};
const Process kBeta{2, 200};

Agreement two_nodes() {
  Agreement agreement(1);
  agreement.nodelist_is({{2, "beta"}, {1, "alpha"}});
  return agreement;
}

Agreement joined_alone() {
  Agreement agreement = two_nodes();
  agreement.quorum_is(kFirst, true);
  agreement.ring_is(kFirst, {1});
  agreement.group_is({kAlpha}, false);
  (void)agreement.take_view();
  return agreement;
}

TEST(Agreement, GivesOneViewWhenRingGroupAndQuorumAreKnown) {
  Agreement agreement = two_nodes();
  agreement.ring_is(kFirst, {2, 1});
  EXPECT_EQ(agreement.take_view(), std::nullopt);
  agreement.quorum_is(kFirst, true);
  EXPECT_EQ(agreement.take_view(), std::nullopt) << "we are not in the group yet";
  agreement.group_is({kAlpha}, false);
  EXPECT_THAT(agreement.take_view(), Optional(View{.ring_seq = 4,
                                                   .quorate = true,
                                                   .hosts = {{1, "alpha"}, {2, "beta"}},
                                                   .members = {{{1, "alpha"}, 1}},
                                                   .configured = {{1, "alpha"}, {2, "beta"}}}));
  EXPECT_EQ(agreement.take_view(), std::nullopt) << "taken once";
}

TEST(Agreement, WaitsForQuorumToNameTheNewRing) {
  Agreement agreement = joined_alone();
  agreement.group_is({kAlpha, kBeta}, true);
  EXPECT_FALSE(agreement.waiting()) << "the ring of this change is still to be read";
  EXPECT_EQ(agreement.take_view(), std::nullopt);
  agreement.ring_is(kSecond, {1, 2});
  EXPECT_TRUE(agreement.waiting());
  EXPECT_EQ(agreement.take_view(), std::nullopt);
  agreement.quorum_is(kSecond, true);
  EXPECT_FALSE(agreement.waiting());
  const auto view = agreement.take_view();
  ASSERT_TRUE(view);
  EXPECT_EQ(view->ring_seq, 8U);
  EXPECT_EQ(view->members.size(), 2U);
}

TEST(Agreement, QuorumAheadOfCpgChangesNothingUntilCpgFollows) {
  Agreement agreement = joined_alone();
  agreement.quorum_is(kSecond, false);
  agreement.quorum_is(kThird, true);
  EXPECT_EQ(agreement.take_view(), std::nullopt);
  agreement.ring_is(kSecond, {1});
  const auto between = agreement.take_view();
  ASSERT_TRUE(between);
  EXPECT_FALSE(between->quorate) << "each ring keeps its own verdict";
  agreement.ring_is(kThird, {1});
  const auto last = agreement.take_view();
  ASSERT_TRUE(last);
  EXPECT_TRUE(last->quorate);
}

TEST(Agreement, RingThatQuorumPassedOverIsNotQuorate) {
  Agreement agreement = joined_alone();
  agreement.quorum_is(kThird, true);
  agreement.ring_is(kSecond, {1});
  EXPECT_FALSE(agreement.waiting());
  const auto view = agreement.take_view();
  ASSERT_TRUE(view);
  EXPECT_FALSE(view->quorate);
}

TEST(Agreement, QuorumAloneChangesTheViewOfTheSameRing) {
  Agreement agreement = joined_alone();
  agreement.quorum_is(kFirst, false);
  const auto view = agreement.take_view();
  ASSERT_TRUE(view);
  EXPECT_EQ(view->ring_seq, 4U);
  EXPECT_FALSE(view->quorate);
  agreement.quorum_is(kFirst, false);
  EXPECT_EQ(agreement.take_view(), std::nullopt) << "nothing new";
}

TEST(Agreement, DaemonThatComesOrGoesChangesMembersAndNotHosts) {
  Agreement agreement = joined_alone();
  agreement.group_is({kAlpha, kBeta}, true);
  agreement.ring_is(kSecond, {1, 2});
  agreement.quorum_is(kSecond, true);
  (void)agreement.take_view();
  agreement.group_is({kAlpha}, false);
  const auto view = agreement.take_view();
  ASSERT_TRUE(view);
  EXPECT_EQ(view->hosts.size(), 2U);
  ASSERT_EQ(view->members.size(), 1U);
  EXPECT_EQ(view->members.front().name, "alpha");
}

TEST(Agreement, TwoProcessesOfOneHostAreOneMember) {
  Agreement agreement = joined_alone();
  agreement.group_is({{1, 99}, kAlpha}, false);
  EXPECT_EQ(agreement.take_view(), std::nullopt);
  agreement.group_is({kAlpha}, false);
  EXPECT_EQ(agreement.take_view(), std::nullopt) << "the second one left again";
}

/// Both in one ring since the second; CPG tells of what happened to beta in the third.
struct Return {
  std::string what;
  std::vector<std::vector<Process>> changes;
  bool another_life = true;
};

TEST(Agreement, ProcessThatLeftAndCameWithinOneRingHasAnotherLife) {
  const std::vector<Return> returns{
      {"left, then came", {{kAlpha}, {kAlpha, {2, 300}}}},
      {"came, then left", {{kAlpha, kBeta, {2, 300}}, {kAlpha, {2, 300}}}},
      {"with the same pid", {{kAlpha}, {kAlpha, kBeta}}},
      {"nobody left", {{kAlpha, kBeta}}, false},
  };
  for (const Return& what : returns) {
    SCOPED_TRACE(what.what);
    Agreement agreement = joined_alone();
    agreement.group_is({kAlpha, kBeta}, true);
    agreement.ring_is(kSecond, {1, 2});
    agreement.quorum_is(kSecond, true);
    const auto before = agreement.take_view();
    ASSERT_TRUE(before);
    for (const std::vector<Process>& change : what.changes) {
      agreement.group_is(change, true);
      EXPECT_EQ(agreement.take_view(), std::nullopt) << "the ring is still to come";
    }
    agreement.ring_is(kThird, {1, 2});
    agreement.quorum_is(kThird, true);
    const auto after = agreement.take_view();
    ASSERT_TRUE(after);
    ASSERT_EQ(after->members.size(), 2U);
    EXPECT_TRUE(after->members.front().same_process(before->members.front()));
    EXPECT_EQ(after->members.back().same_process(before->members.back()), !what.another_life);
  }
}

TEST(Agreement, NameOutlivesTheNodelist) {
  Agreement agreement = joined_alone();
  agreement.ring_is(kSecond, {1, 2, 9});
  agreement.quorum_is(kSecond, true);
  agreement.nodelist_is({{1, "alpha"}});
  const auto view = agreement.take_view();
  ASSERT_TRUE(view);
  EXPECT_EQ(view->hosts, (std::vector<Node>{{1, "alpha"}, {2, "beta"}, {9, ""}}));
  EXPECT_EQ(view->configured, (std::vector<Node>{{1, "alpha"}}));
}

TEST(Agreement, DescribesBothRings) {
  Agreement agreement = joined_alone();
  agreement.ring_is(kThird, {1});
  EXPECT_EQ(agreement.describe(), "current ring 2.c, last quorum notification for ring 1.4");
}

}  // namespace
}  // namespace mainstay::membership
