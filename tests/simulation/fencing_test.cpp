// SPDX-License-Identifier: Apache-2.0
// Clusters whose hosts have power switches. After every step: a resource is active on one host at
// most, whoever can hear whom.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/simulation/fencing_cluster.h"
#include "tests/simulation/simulated_cluster.h"
#include "tests/support/cib_builder.h"

namespace mainstay::simulation {
namespace {

using ::testing::HasSubstr;

TEST_F(FencingTest, ALostHostIsSwitchedOffBeforeItsServicesStartElsewhere) {
  make({});
  cluster().crash(1);
  until([this] { return active() == Ids{2}; });
  EXPECT_EQ(fenced(1), 1U);
  ASSERT_EQ(history(2).size(), 1U);
  EXPECT_EQ(history(2)[0].target, "node1");
  EXPECT_EQ(history(2)[0].delegate, "node2");
  EXPECT_TRUE(history(2)[0].succeeded);
  until([this] { return cluster().is_up(1) && cluster().settled(); });
  EXPECT_EQ(history(1), history(2));
}

TEST_F(FencingTest, WithoutAWordOfTheDeviceNothingStartsUntilSomebodyConfirms) {
  make({});
  break_device(1, {.fail_percent = 100});
  cluster().crash(1);
  until([this] { return cluster().settled() && !history(2).empty(); });
  EXPECT_EQ(active(), Ids{});
  EXPECT_EQ(history(2).size(), 10U);  // stonith-max-attempts
  ASSERT_FALSE(cluster().controller(2).info().blocked.empty());
  EXPECT_THAT(cluster().controller(2).info().blocked[0],
              AllOf(HasSubstr("node1 must be fenced"), HasSubstr("ipmi1 from node2"),
                    HasSubstr("mainstay stonith confirm node1"), HasSubstr("start A on node2")));
  const std::uint64_t request = cluster().confirm_fenced(2, "node1");
  until([this] { return active() == Ids{2}; });
  ASSERT_NE(cluster().reply(request), nullptr);
  EXPECT_FALSE(cluster().reply(request)->error);
  EXPECT_EQ(history(2).back().delegate, fencing::kHuman);
}

TEST_F(FencingTest, AnOperatorIsAnsweredWhenTheNodeIsOff) {
  make({.nodes = 3});
  const std::uint64_t request = cluster().fence(1, "node2", "off");
  until([&] { return cluster().reply(request) != nullptr; });
  EXPECT_FALSE(cluster().reply(request)->error);
  EXPECT_FALSE(cluster().is_up(2));
  EXPECT_EQ(fenced(2, "off"), 1U);
  const std::uint64_t unknown = cluster().fence(1, "node9", "off");
  until([&] { return cluster().reply(unknown) != nullptr; });
  EXPECT_EQ(cluster().reply(unknown)->error->code, Errc::not_found);
}

TEST_F(FencingTest, AFailedMonitorFencesWhereItIsSaid) {
  make({.on_fail = "fence"});
  cluster().break_resource("A");
  until([this] { return fenced(1) == 1; });
  all_is_well();
}

TEST_F(FencingTest, ADcThatDiesWhileItFencesIsFollowedByTheNext) {
  make({.nodes = 5,
        .delay = "",
        .constraints = {avoids("ipmi5", "node1"), avoids("ipmi5", "node2")}});
  break_device(5, {.shortest = Duration{6'000}, .longest = Duration{6'000}});
  const std::string dc = cluster().controller(1).info().dc;
  const auto leader = static_cast<std::uint32_t>(std::stoi(dc.substr(4)));
  ASSERT_NE(leader, 5U);
  cluster().crash(5);
  until([this] { return fenced(5) == 1; });
  cluster().crash(leader);
  const std::uint32_t next = leader == 4 ? 3 : 4;
  until([&] { return history(next).size() == 2U && cluster().settled(); });
  EXPECT_TRUE(history(next)[0].succeeded);
  EXPECT_TRUE(history(next)[1].succeeded);
  EXPECT_EQ(fenced(5), 1U);
  all_is_well();
}

TEST_F(FencingTest, AnExecutorThatStandsStillIsFollowedByAnother) {
  make({.nodes = 4,
        .options = {{"stonith-action", "off"}},
        .delay = "",
        .constraints = {avoids("ipmi4", "node1")}});
  break_device(4, {.shortest = Duration{6'000}, .longest = Duration{6'000}});
  cluster().crash(4);
  until([this] { return fenced(4, "off") == 1; });
  const auto fencings = cluster().controller(1).info().fencings;
  ASSERT_EQ(fencings.size(), 1U);
  const std::uint32_t executor = fencings[0].attempts.back().executor == "node2" ? 2 : 3;
  cluster().freeze(executor);
  until([&] { return fenced(4, "off") == 2; });
  EXPECT_EQ(history(1).size(), 0U);
  cluster().thaw(executor);
  all_is_well();
}

TEST_F(FencingTest, TheSecondLevelFollowsWhereTheFirstIsDead) {
  make({.resources = {device("pduA", {{"pcmk_host_list", "node1,node2"}}),
                      device("pduB", {{"pcmk_host_list", "node2,node1"}})},
        .topology = {test::fencing_level("1", 1, "node1", "ipmi1"),
                     test::fencing_level("2", 2, "node1", "pduA,pduB")}});
  break_device(1, {.fail_percent = 100});
  cluster().crash(1);
  until([this] { return active() == Ids{2}; });
  EXPECT_EQ(cluster().runs("pduA for node1", "off"), 1U);
  EXPECT_EQ(cluster().runs("pduB for node1", "off"), 1U);
  until([this] { return cluster().is_up(1) && cluster().settled(); });  // switched on again
}

TEST_F(FencingTest, NothingStartsWhileOnlyOneOfTwoPowerSuppliesIsOff) {
  make({.others = "600s",
        .resources = {device("pduA", {{"pcmk_host_list", "node1"}}),
                      device("pduB", {{"pcmk_host_list", "node1"}})},
        .topology = {test::fencing_level("2", 1, "node1", "pduA,pduB")}});
  cluster().set_behaviour("pduA for node1", {.lies = true});  // the other one feeds it
  cluster().set_behaviour("pduB for node1", {.fail_percent = 100});
  cluster().partition({{1}, {2}});
  until([this] { return history(2).size() == 10U; });
  EXPECT_EQ(active(), Ids{1});
  EXPECT_THAT(first_blocked(2), HasSubstr("pduB from node2"));
}

TEST_F(FencingTest, ADeviceThatSwitchesAndNeverAnswersIsNoProof) {
  make({.options = {{"stonith-timeout", "5s"}}});
  break_device(1, {.is_mute = true});
  cluster().crash(1);
  until([this] { return !history(2).empty(); });
  EXPECT_FALSE(history(2)[0].succeeded);
  EXPECT_EQ(active(), Ids{});
  all_is_well();  // it has booted, and says itself that nothing runs there
}

TEST_F(FencingTest, ADeviceThatListsItsTargetsNeedsNoList) {
  make({.resources = {device("xen", {})}, .constraints = {avoids("ipmi1", "node2")}});
  cluster().crash(1);
  until([this] { return active() == Ids{2}; });
  EXPECT_EQ(cluster().runs("xen for node1", "list"), 1U);
  EXPECT_EQ(cluster().runs("xen for node1", "reboot"), 1U);
}

TEST_F(FencingTest, TheNodeWithTheImportantResourcesSurvives) {
  make({.options = {{"priority-fencing-delay", "15s"}},
        .delay = "",
        .resources = {test::primitive("B").meta({{"priority", "5", "priority"}}, "Bm")},
        .constraints = {test::location("Bl", "B", "node2", "50")}});
  cluster().partition({{1}, {2}});
  until([this] { return fenced(1) == 1; });
  cluster().heal();
  all_is_well();
  EXPECT_EQ(fenced(2), 0U);
}

TEST_F(FencingTest, ANodeWhoseDeviceLiesIsResetWhereThatIsWanted) {
  make({.options = {{"fence-reaction", "panic"}}});
  break_device(1, {.lies = true});
  cluster().fence(2, "node1", "off");
  until([this] { return !cluster().is_up(1); });  // at once: nothing runs twice meanwhile
  until([this] { return cluster().is_up(1) && cluster().settled() && active().size() == 1; });
}

TEST_F(FencingTest, ADeviceThatLetsInOneAtATimeSwitchesOneNodeAfterTheOther) {
  const test::NvPairs all = {{"pcmk_host_list", "node4,node5"}};
  make({.nodes = 5,
        .resources = {device("pduA", all)},
        .constraints = {avoids("pduA", "node2"), avoids("pduA", "node3")},
        .topology = {test::fencing_level("4", 1, "node4", "pduA"),
                     test::fencing_level("5", 1, "node5", "pduA")}});
  for (const char* each : {"pduA for node4", "pduA for node5"}) {
    cluster().set_behaviour(each, {.shortest = Duration{3'000}, .longest = Duration{3'000}});
  }
  cluster().partition({{1, 2, 3}, {4}, {5}});
  until([this] {
    return cluster().runs("pduA for node4", "reboot") +
               cluster().runs("pduA for node5", "reboot") ==
           1;
  });
  until([this] { return !cluster().is_up(4) || !cluster().is_up(5); });
  EXPECT_EQ(cluster().runs("pduA for node4", "reboot") + cluster().runs("pduA for node5", "reboot"),
            1U);
  until([this] {
    return cluster().runs("pduA for node4", "reboot") +
               cluster().runs("pduA for node5", "reboot") ==
           2;
  });
}

TEST_F(FencingTest, WhereNoDeviceAnswersALostHostIsResetByItsWatchdog) {
  make({.nodes = 3,
        .options = {{"stonith-watchdog-timeout", "20s"}},
        .delay = "",
        .watchdog = Duration{10'000}});
  break_device(1, {.fail_percent = 100});
  cluster().set_behaviour("A", {.stop_fail_percent = 100});
  cluster().partition({{1}, {2, 3}});
  until([this] { return active().empty(); });
  EXPECT_TRUE(history(2).empty());  // nobody takes it for reset too early
  until([this] { return active().size() == 1; });
  EXPECT_NE(active(), Ids{1});
  EXPECT_TRUE(history(2).back().succeeded);
}

TEST_F(FencingTest, AHostThatIsThereIsToldToEndByItsWatchdog) {
  make(
      {.nodes = 3, .options = {{"stonith-watchdog-timeout", "20s"}}, .watchdog = Duration{10'000}});
  break_device(1, {.fail_percent = 100});
  const std::uint64_t request = cluster().fence(2, "node1", "reboot");
  until([this] { return !cluster().is_up(1); });
  until([this] { return active().size() == 1; });
  until([&] { return cluster().reply(request) != nullptr; });
}

TEST_F(FencingTest, AnOperatorsRequestForAnUnknownHostIsRefused) {
  make({});
  const std::uint64_t request = cluster().fence(1, "vm", "off");
  until([&] { return cluster().reply(request) != nullptr; });
  EXPECT_EQ(cluster().reply(request)->error->code, Errc::not_found);
}

TEST_F(FencingTest, ANodeInAnotherCaseIsFencedAsThatNode) {
  make({});
  const std::uint64_t request = cluster().fence(1, "NODE2", "off");
  until([&] { return cluster().reply(request) != nullptr; });
  EXPECT_FALSE(cluster().reply(request)->error);
  EXPECT_EQ(history(1).front().target, "node2");
}

TEST_F(FencingTest, AWatchdogThatIsTooSlowIsNone) {
  make(
      {.nodes = 3, .options = {{"stonith-watchdog-timeout", "15s"}}, .watchdog = Duration{10'000}});
  break_device(1, {.fail_percent = 100});
  cluster().partition({{1}, {2, 3}});
  until([this] { return !history(2).empty(); });
  EXPECT_FALSE(history(2).back().succeeded);
}

TEST_F(FencingTest, ANodeIsUnfencedBeforeItUsesWhatIsShared) {
  make({.resources = {device("scsi", {{"pcmk_host_list", "node1,node2"}})
                          .meta({{"provides", "unfencing", "provides"}}, "scsi-m")}});
  EXPECT_EQ(cluster().runs("scsi for node1", "on"), 1U);
  EXPECT_EQ(cluster().runs("scsi for node2", "on"), 1U);
  EXPECT_THAT(cluster().controller(1).cib().text(), HasSubstr("#digests-all"));
  cluster().crash(1);
  until([this] { return active() == Ids{2}; });
  until([this] { return cluster().is_up(1) && cluster().settled(); });
  EXPECT_EQ(cluster().runs("scsi for node1", "on"), 2U);
  EXPECT_EQ(cluster().runs("scsi for node2", "on"), 1U);
}

}  // namespace
}  // namespace mainstay::simulation
