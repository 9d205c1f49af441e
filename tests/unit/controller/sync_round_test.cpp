// SPDX-License-Identifier: Apache-2.0
#include "core/controller/context/sync_round.h"

#include <gtest/gtest.h>

namespace mainstay::controller {
namespace {

using Ids = std::vector<std::uint32_t>;

Offer offer(std::uint64_t digest, std::uint64_t epoch, Ids seniority = {}, bool quorate = false) {
  Offer made;
  made.name = "n";
  made.session = "s" + std::to_string(digest);
  made.seniority = std::move(seniority);
  made.quorate = quorate;
  made.version = {0, epoch, 0};
  made.state_digest = digest;
  made.level = kLevel;
  return made;
}

TEST(SyncRound, WaitsForEveryMember) {
  SyncRound round(1, {1, 2});
  round.add(2, offer(1, 1));
  EXPECT_FALSE(round.complete());
  EXPECT_EQ(round.silent(), Ids{1});
  round.add(1, offer(2, 1));
  EXPECT_TRUE(round.complete());
}

TEST(SyncRound, AFreshClusterTakesTheNewestConfiguration) {
  SyncRound round(1, {1, 2, 3});
  round.add(1, offer(1, 5));
  round.add(2, offer(2, 7));
  round.add(3, offer(1, 5));
  const SyncResult result = round.decide();
  EXPECT_EQ(result.winners, Ids{2});
  EXPECT_EQ(result.sender, 2U);
  EXPECT_EQ(result.seniority, (Ids{1, 2, 3}));
  EXPECT_EQ(result.joiners.size(), 3U);
}

TEST(SyncRound, RebootedSurvivorsSuspectANodeThatRanResourcesWithoutThem) {
  const auto suspects_with = [](std::uint64_t ring, std::vector<std::string> started,
                                bool was_lost = true) {
    Offer survivor = offer(1, 5);
    Offer other = offer(2, 5, {2});
    survivor.name = "survivor";
    survivor.accepted.ring = 20;
    other.accepted.ring = ring;
    other.has_been_member = was_lost;
    other.started = std::move(started);
    SyncRound round(1, {1, 2});
    round.add(1, survivor);
    round.add(2, other);
    return round.decide().suspects;
  };
  EXPECT_EQ(suspects_with(16, {"Fs"}), std::set<std::string>{"n"});
  EXPECT_TRUE(suspects_with(16, {}).empty());
  EXPECT_TRUE(suspects_with(16, {"Fs"}, false).empty());
  EXPECT_TRUE(suspects_with(20, {"Fs"}).empty());
}

TEST(SyncRound, ARemoteNodeIsIdleOnlyIfAllHostsOfTheRingAgree) {
  using Nodes = std::map<std::string, std::string>;
  const auto idle_with = [](std::uint32_t hosts) {
    SyncRound round(1, {1, 2});
    Offer each = offer(1, 5);
    each.idle_remotes = {hosts, {{"far1", ""}, {"far2", ""}}};
    round.add(1, each);
    each.idle_remotes.nodes.erase("far2");
    round.add(2, each);
    return round.decide().idle_remotes;
  };
  EXPECT_EQ(idle_with(2), (Nodes{{"far1", ""}}));
  EXPECT_EQ(idle_with(3), Nodes{});
}

TEST(SyncRound, QuorumBeatsANewerConfiguration) {
  SyncRound round(1, {1, 2, 3});
  round.add(1, offer(1, 9, {1}, false));
  round.add(2, offer(2, 7, {3, 2}, true));
  round.add(3, offer(2, 7, {3, 2}, true));
  const SyncResult result = round.decide();
  EXPECT_EQ(result.winners, (Ids{2, 3}));
  EXPECT_EQ(result.sender, 3U);
  EXPECT_EQ(result.seniority, (Ids{3, 2, 1}));
  ASSERT_EQ(result.joiners.size(), 1U);
  EXPECT_TRUE(result.joiners.contains(1));
}

/// A part without quorum has changed its configuration more often than the cluster did.
TEST(SyncRound, WhatAQuorumAcceptedIsNotOvertakenByChangesWithoutOne) {
  const auto winner = [](std::uint64_t admin_epoch) {
    Offer accepted = offer(1, 7);
    accepted.accepted = {4, {0, 7, 0}};
    Offer overtaking = offer(2, 9, {2});
    overtaking.accepted = {4, {0, 6, 0}};
    overtaking.version.admin_epoch = admin_epoch;
    SyncRound round(1, {1, 2});
    round.add(1, accepted);
    round.add(2, overtaking);
    return round.decide().winners;
  };
  EXPECT_EQ(winner(0), Ids{1});
  EXPECT_EQ(winner(1), Ids{2}) << "a higher admin_epoch wins";
}

/// Both parts made a change of one version: the later ring's majority knew nothing of the other's.
TEST(SyncRound, OfTwoAcceptedConfigurationsTheOneOfTheLaterRingCounts) {
  Offer later = offer(1, 7);
  later.accepted = {48, {0, 7, 0}};
  Offer earlier = offer(2, 8, {2});
  earlier.accepted = {44, {0, 7, 0}};
  SyncRound round(1, {1, 2});
  round.add(1, later);
  round.add(2, earlier);
  EXPECT_EQ(round.decide().winners, Ids{1});
  EXPECT_EQ(round.decide().accepted, later.accepted);
}

TEST(SyncRound, AMemberThatCameBackUnnoticedStartsAnew) {
  SyncRound round(4, {1, 2});
  round.add(1, offer(1, 7, {2, 1}, true));
  round.add(2, offer(9, 7));
  const SyncResult result = round.decide();
  EXPECT_EQ(result.seniority, (Ids{1, 2}));
  EXPECT_TRUE(result.joiners.contains(2));
  EXPECT_FALSE(result.joiners.contains(1));
}

TEST(SyncRound, JoinersOfOneNameGetNamesOfTheirOwn) {
  SyncRound round(1, {1, 2, 3});
  for (const std::uint32_t id : {1U, 2U, 3U}) {
    round.add(id, offer(7, 7, {2}));
  }
  const SyncResult result = round.decide();
  ASSERT_EQ(result.joiners.size(), 2U);
  EXPECT_EQ(result.joiners.at(1).name, "n-1");
  EXPECT_EQ(result.joiners.at(3).name, "n-3");
}

TEST(SyncRound, NobodyNeedsASnapshotAmongEquals) {
  SyncRound round(1, {1, 2});
  round.add(1, offer(1, 7));
  round.add(2, offer(1, 7));
  EXPECT_EQ(round.decide().sender, 0U);
}

}  // namespace
}  // namespace mainstay::controller
