// SPDX-License-Identifier: Apache-2.0
// What makes fencing hard: whoever takes part in it may be lost at any moment, and a device may do
// what it does not say. With two hosts, of which one may go on alone, and with three.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/simulation/fencing_cluster.h"
#include "tests/support/cib_builder.h"

namespace mainstay::simulation {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

const Behaviour kSlow{.shortest = Duration{3'000}, .longest = Duration{3'000}};

class FencingSituation : public FencingTest, public ::testing::WithParamInterface<int> {
 protected:
  void make(Configuration with = {}) {
    with.nodes = GetParam();
    FencingTest::make(with);
  }
  /// Nobody hears node1, which others are to fence: alone it would be slower, or has no quorum.
  void isolate_node1() {
    std::set<std::uint32_t> others;
    for (int id = 2; id <= GetParam(); ++id) {
      others.insert(static_cast<std::uint32_t>(id));
    }
    cluster().partition({{1}, others});
  }
  static Configuration node1_is_slower() { return {.delay = "", .others = "20s"}; }
  /// Who runs the agent against node1.
  std::uint32_t executor() {
    for (const controller::ClusterInfo& info :
         {cluster().controller(2).info(),
          cluster().controller(static_cast<std::uint32_t>(GetParam())).info()}) {
      if (!info.fencings.empty() && !info.fencings[0].attempts.empty()) {
        return static_cast<std::uint32_t>(
            std::stoi(info.fencings[0].attempts.back().executor.substr(4)));
      }
    }
    ADD_FAILURE() << "nobody fences";
    return 2;
  }
  bool runs_elsewhere() { return active().size() == 1 && active() != Ids{1}; }
};

INSTANTIATE_TEST_SUITE_P(Hosts, FencingSituation, ::testing::Values(2, 3),
                         ::testing::PrintToStringParamName());

TEST_F(FencingTest, OfTwoThatLoseEachOtherTheOneWithTheLongerDelaySurvives) {
  make({});
  cluster().partition({{1}, {2}});
  until([this] { return fenced(2) == 1; });
  cluster().heal();
  all_is_well();
  EXPECT_EQ(fenced(1), 0U);
  EXPECT_EQ(active(), Ids{1});
}

TEST_F(FencingTest, OfTwoWithEqualDelaysNothingRunsTwiceEither) {
  make({.delay = ""});
  cluster().partition({{1}, {2}});
  until([this] { return fenced(1) + fenced(2) >= 1; });
  cluster().heal();
  cluster().boot_all();
  all_is_well();
}

TEST_F(FencingTest, ADcThatDiesWhileItFencesLeavesOneOfThreeWhoWaitsForQuorum) {
  make({.nodes = 3, .delay = "", .constraints = {avoids("ipmi3", "node1")}});
  break_device(3, kSlow);
  ASSERT_EQ(cluster().controller(2).info().dc, "node1");
  cluster().crash(3);
  until([this] { return fenced(3) == 1; });
  cluster().crash(1);
  all_is_well();  // node3 was switched on again, and both fence node1
  EXPECT_EQ(fenced(1), 1U);
  EXPECT_EQ(fenced(3), 1U);
}

TEST_P(FencingSituation, AnExecutorThatLeavesDuringItsStepIsFollowedByAnother) {
  make();
  break_device(1, kSlow);
  cluster().crash(1);
  until([this] { return fenced(1) == 1; });
  const std::uint32_t lost = executor();
  cluster().crash(lost);
  cluster().boot(lost);  // for quorum
  until([this] { return !active().empty(); });
  EXPECT_GE(fenced(1), 2U);
}

TEST_P(FencingSituation, AnAnswerThatNobodyHearsIsNone) {
  make(node1_is_slower());
  break_device(1, kSlow);
  isolate_node1();
  until([this] { return fenced(1) == 1; });
  const std::uint32_t lost = executor();
  until([this] { return !cluster().is_up(1); });
  cluster().crash(lost);  // its answer is not sent yet
  cluster().heal();
  all_is_well();
  EXPECT_EQ(fenced(1), GetParam() == 2 ? 1U : 2U);  // by who is left, if it is not back by then
}

TEST_P(FencingSituation, ATargetThatIsBackBeforeTheAnswerIsLeftAlone) {
  make();
  Behaviour late = kSlow;
  late.lies = true;  // it has booted by itself
  break_device(1, late);
  cluster().crash(1);
  until([this] { return fenced(1) == 1; });
  cluster().boot(1);
  all_is_well();
  cluster().run_for(Duration{20'000});
  EXPECT_TRUE(cluster().is_up(1));
  EXPECT_EQ(active(), Ids{1});
  EXPECT_EQ(fenced(1), 1U);
  EXPECT_THAT(history(2), IsEmpty());  // nobody was fenced, and nobody has failed
}

TEST_P(FencingSituation, APartitionThatHealsBeforeTheAgentRunsCostsNobodyItsPower) {
  make({.delay = "20s", .others = "20s"});
  isolate_node1();
  until([this] { return !cluster().controller(2).info().fencings.empty(); });
  cluster().run_for(Duration{5'000});
  cluster().heal();
  all_is_well();
  cluster().run_for(Duration{30'000});
  EXPECT_EQ(fenced(1) + fenced(2) + fenced(3), 0U);
  EXPECT_EQ(active(), Ids{1});
}

TEST_P(FencingSituation, APartitionThatHealsWhileTheAgentRunsMayCostALifeAndNoMore) {
  make(node1_is_slower());
  break_device(1, kSlow);
  isolate_node1();
  until([this] { return fenced(1) == 1; });
  cluster().heal();
  until([this] { return !cluster().is_up(1); });
  until([this] { return cluster().is_up(1) && cluster().settled() && active().size() == 1; });
}

TEST_P(FencingSituation, ANodeThatCannotStopAResourceIsFencedWhileItIsOnline) {
  make();
  cluster().set_behaviour("A", {.stop_fail_percent = 100});
  cluster().change(2,
                   {{.path = "/cib/configuration/constraints", .xml = avoids("A", "node1").xml()}});
  until([this] { return runs_elsewhere(); });
  EXPECT_EQ(fenced(1), 1U);
  until([this] { return cluster().is_up(1) && cluster().settled(); });
  EXPECT_TRUE(runs_elsewhere());
}

TEST_P(FencingSituation, OfAHalfDoneLevelNothingIsSwitchedOnBeforeTheNextHasSucceeded) {
  make({.resources = {device("pduA", {{"pcmk_host_list", "node1"}}),
                      device("pduB", {{"pcmk_host_list", "node1"}})},
        .topology = {test::fencing_level("1", 1, "node1", "pduA,pduB"),
                     test::fencing_level("2", 2, "node1", "ipmi1")}});
  cluster().set_behaviour("pduB for node1", {.fail_percent = 100});
  cluster().crash(1);
  until([this] { return fenced(1) == 1; });
  EXPECT_EQ(cluster().runs("pduA for node1", "off"), 1U);
  EXPECT_EQ(cluster().runs("pduA for node1", "on"), 0U);
  // One of its power supplies was dark. The failover does not wait for that "on".
  until([this] { return runs_elsewhere() && cluster().runs("pduA for node1", "on") == 1; });
}

TEST_P(FencingSituation, ADeviceThatOnlyItsTargetMayRunIsNone) {
  make({.constraints = {avoids("ipmi1", "node2"), avoids("ipmi1", "node3")}});
  cluster().crash(1);
  until([this] { return cluster().settled() && !first_blocked(2).empty(); });
  EXPECT_THAT(first_blocked(2), HasSubstr("no other online node is allowed to run ipmi1"));
  EXPECT_EQ(active(), Ids{});
  EXPECT_EQ(history(2).size(), 1U);  // another time would end the same
}

TEST_P(FencingSituation, ForAnUnfencingThatFailsNobodyIsFenced) {
  const test::Element scsi = device("scsi", {{"pcmk_host_list", "node1,node2,node3"}})
                                 .meta({{"provides", "unfencing", "provides"}}, "scsi-m");
  install({.nodes = GetParam(), .resources = {scsi}});
  cluster().set_behaviour("scsi for node1", {.fail_percent = 100});
  cluster().boot_all();
  until([this] { return cluster().settled() && !first_blocked(1).empty(); });
  EXPECT_THAT(first_blocked(1), HasSubstr("node1 must be unfenced"));
  EXPECT_LE(cluster().runs("scsi for node1", "on"), 10U);
  EXPECT_EQ(fenced(1) + fenced(2) + fenced(3), 0U);
  EXPECT_NE(active(), Ids{1});
  cluster().set_behaviour("scsi for node1", {});
  cluster().run_for(Duration{16 * 60'000});  // cluster-recheck-interval
  EXPECT_EQ(active(), Ids{1});
}

TEST_P(FencingSituation, ANodeThatIsThereIsNotConfirmedToBeOff) {
  make();
  const std::uint64_t request = cluster().confirm_fenced(2, "node1");
  until([&] { return cluster().reply(request) != nullptr; });
  ASSERT_TRUE(cluster().reply(request)->error);
  EXPECT_EQ(cluster().reply(request)->error->code, Errc::conflict);
  EXPECT_EQ(active(), Ids{1});
}

TEST_P(FencingSituation, WhoConfirmedANodeThatLivesGetsOneCopyBackWhenItReturns) {
  make(node1_is_slower());
  break_device(1, {.fail_percent = 100});
  break_device(2, {.fail_percent = 100});
  isolate_node1();
  until([this] { return !history(2).empty(); });
  cluster().confirm_fenced(2, "node1");
  const auto elsewhere = [this] { return !active().empty() && active().back() != 1; };
  ASSERT_TRUE(cluster().run_until(elsewhere, kLong)) << cluster().trace();
  cluster().heal();
  const auto once = [this] { return cluster().settled() && active().size() == 1; };
  EXPECT_TRUE(cluster().run_until(once, kLong)) << cluster().trace();
}

TEST_P(FencingSituation, ANodeWhoseDeviceLiesStopsWhatItRuns) {
  make();
  break_device(1, {.lies = true});
  const std::uint64_t request = cluster().fence(2, "node1", "off");
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(request) != nullptr; }, kLong));
  EXPECT_TRUE(
      cluster().run_until([this] { return !cluster().is_up(1) && runs_elsewhere(); }, kLong))
      << cluster().trace();
}

TEST_P(FencingSituation, WhoAsksForOffGetsItFromARunningReboot) {
  make({.delay = ""});
  break_device(1, kSlow);
  cluster().crash(1);
  until([this] { return fenced(1) == 1; });
  const std::uint64_t request = cluster().fence(2, "node1", "off");
  until([&] { return cluster().reply(request) != nullptr; });
  EXPECT_FALSE(cluster().reply(request)->error);
  EXPECT_EQ(fenced(1, "off"), 1U);
  until([this] { return active().size() == 1; });
  cluster().run_for(Duration{20'000});
  EXPECT_FALSE(cluster().is_up(1));
}

TEST_P(FencingSituation, ADeviceThatSwitchesLongAfterItHasFailedCostsALifeAndNoMore) {
  make({.resources = {device("pduA", {{"pcmk_host_list", "node1"}})},
        .topology = {test::fencing_level("1", 1, "node1", "ipmi1"),
                     test::fencing_level("2", 2, "node1", "pduA")}});
  break_device(1, {.fail_percent = 100, .late = Duration{30'000}});
  cluster().crash(1);
  until([this] { return cluster().is_up(1) && cluster().settled(); });
  until([this] { return !cluster().is_up(1); });
  break_device(1, {});
  until([this] { return cluster().is_up(1) && cluster().settled() && active().size() == 1; });
}

}  // namespace
}  // namespace mainstay::simulation
