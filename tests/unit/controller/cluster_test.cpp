// SPDX-License-Identifier: Apache-2.0
// Controllers together, with a planner of the test's own: joining, working, dying, leaving.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/cib/query.h"
#include "core/controller/transport.h"
#include "simple_planner.h"
#include "tests/simulation/simulated_cluster.h"
#include "tests/support/cib_builder.h"

namespace mainstay::simulation {
namespace {

constexpr Duration kLong{60'000};

Options with(std::uint32_t nodes, const std::vector<std::string>& primitives) {
  return {.nodes = nodes,
          .seed = 7,
          .two_node = nodes == 2,
          .planner = simple_planner(),
          .cib = simple_cib(primitives)};
}

/// Uses the real scheduler.
Options scheduled(std::uint32_t nodes, const test::Cib& cib) {
  return {.nodes = nodes, .seed = 7, .two_node = nodes == 2, .planner = {}, .cib = cib.xml()};
}

cib::Change target_role(const std::string& resource, const std::string& role) {
  return {{.kind = cib::Edit::Kind::merge,
           .path = "/cib/configuration/resources/primitive[@id='" + resource + "']",
           .xml = test::nvset("meta_attributes", resource + "-meta",
                              {{"target-role", role, resource + "-role"}})
                      .xml(),
           .attributes = {},
           .before = {}}};
}

/// What `mainstay resource cleanup` forgets of a resource.
cib::Change forget(const std::string& resource) {
  cib::Change change;
  for (const std::string& path : {"lrm_resource[@id='" + resource + "']",
                                  "nvpair[@name='fail-count-" + resource + "#monitor_10000']",
                                  "nvpair[@name='last-failure-" + resource + "#monitor_10000']",
                                  "nvpair[@name='fail-count-" + resource + "#stop_0']",
                                  "nvpair[@name='last-failure-" + resource + "#stop_0']"}) {
    change.push_back({.kind = cib::Edit::Kind::remove_all,
                      .path = "/cib/status//" + path,
                      .xml = {},
                      .attributes = {},
                      .before = {}});
  }
  return change;
}

class ClusterTest : public ::testing::Test {
 protected:
  void make(Options options) { cluster_.emplace(std::move(options)); }
  SimulatedCluster& cluster() { return *cluster_; }
  void settle() {
    ASSERT_TRUE(cluster().run_until([this] { return cluster().settled(); }, kLong))
        << cluster().trace();
  }
  void TearDown() override {
    if (cluster_) {
      EXPECT_TRUE(cluster().violations().empty()) << cluster().violations().front() << "\n"
                                                  << cluster().trace();
    }
  }

 private:
  std::optional<SimulatedCluster> cluster_;
};

using Ids = std::vector<std::uint32_t>;

TEST_F(ClusterTest, OneNodeAloneProbesStartsAndMonitors) {
  make(with(1, {"VIP"}));
  cluster().boot(1);
  settle();
  EXPECT_EQ(cluster().active_on("VIP"), Ids{1});
  EXPECT_EQ(cluster().runs("VIP", "start"), 1U);
  cluster().run_for(Duration{35'000});
  EXPECT_GE(cluster().runs("VIP", "monitor"), 4U);
}

TEST_F(ClusterTest, NodesThatBootTogetherAgreeOnOneDc) {
  make(with(3, {"A", "B"}));
  cluster().boot_all();
  settle();
  EXPECT_EQ(cluster().controller(2).info().dc, cluster().controller(3).info().dc);
  EXPECT_EQ(cluster().active_on("A").size(), 1U);
  EXPECT_EQ(cluster().active_on("B").size(), 1U);
}

TEST_F(ClusterTest, AnUnchangedMonitorSendsNothing) {
  make(with(2, {"A"}));
  cluster().boot_all();
  settle();
  cluster().run_for(kLong);
  const std::size_t before = cluster().broadcasts();
  cluster().run_for(kLong);
  EXPECT_EQ(cluster().broadcasts(), before);
}

TEST_F(ClusterTest, WhoWatchesAQuietClusterLetsItsCibRest) {
  make(with(3, {"A"}));
  cluster().boot(1);
  cluster().boot(2);
  settle();
  for (const std::uint32_t id : {1U, 2U}) {
    const auto& controller = cluster().controller(id);
    ASSERT_TRUE(cluster().run_until([&] { return controller.cib().is_at_rest(); }, kLong));
    EXPECT_TRUE(controller.info().may_restart);
    EXPECT_TRUE(controller.cib().is_at_rest());
  }
}

TEST_F(ClusterTest, ADeadResourceIsRestartedAndCounted) {
  make(with(2, {"A"}));
  cluster().boot_all();
  settle();
  cluster().break_resource("A");
  ASSERT_TRUE(cluster().run_until([this] { return cluster().runs("A", "start") == 2; }, kLong))
      << cluster().trace() << cluster().controller(1).cib().text();
  settle();
  EXPECT_EQ(cluster().active_on("A").size(), 1U);
  EXPECT_NE(cluster().controller(1).cib().text().find("fail-count-A#monitor_10000"),
            std::string::npos);
}

TEST_F(ClusterTest, WhatWaitsForACancellationThatNobodyWantsAnyMoreGoesOn) {
  Options options = with(1, {"A"});
  options.planner = [](const cib::Document& cib, LocalTime) -> Result<model::TransitionGraph> {
    const bool changed = cib.text().find("target-role") != std::string::npos;
    const bool started = cib.text().find("A_start_0") != std::string::npos;
    model::GraphAction action;
    action.id = 1;
    action.task = changed ? "start" : "cancel";
    action.resource = "A";
    action.node = "node1";
    model::TransitionGraph graph;
    if (!started) {
      graph.actions.push_back(action);
    }
    return graph;
  };
  make(std::move(options));
  cluster().boot(1);
  const auto cancelling = [this] {
    return cluster().trace().find("this node is synchronized with the cluster") !=
           std::string::npos;
  };
  ASSERT_TRUE(cluster().run_until(cancelling, kLong));
  cluster().change(1, target_role("A", "Started"));
  EXPECT_TRUE(cluster().run_until([this] { return cluster().runs("A", "start") == 1; }, kLong))
      << cluster().trace();
}

TEST_F(ClusterTest, AHintIsFollowedByAMonitorAndOnlyThatCounts) {
  make(with(2, {"A"}));
  cluster().boot_all();
  settle();
  const std::size_t before = cluster().broadcasts();
  cluster().hint("A");
  cluster().run_for(Duration{100});
  EXPECT_EQ(cluster().broadcasts(), before);  // a false alarm
  cluster().break_resource("A");
  cluster().hint("A");
  cluster().run_for(Duration{1'000});  // far less than the monitor's interval
  settle();
  EXPECT_EQ(cluster().runs("A", "start"), 2U);
  EXPECT_EQ(cluster().active_on("A").size(), 1U);
  EXPECT_NE(cluster().controller(1).cib().text().find("fail-count-A#monitor_10000"),
            std::string::npos);
}

TEST_F(ClusterTest, TheSurvivorTakesOverFromADeadDc) {
  make(with(2, {"A"}));
  cluster().boot(1);
  settle();
  cluster().boot(2);
  settle();
  ASSERT_EQ(cluster().controller(2).info().dc, "node1");
  cluster().crash(1);
  settle();
  EXPECT_EQ(cluster().controller(2).info().dc, "node2");
  EXPECT_EQ(cluster().active_on("A"), Ids{2});
  cluster().boot(1);
  settle();
  EXPECT_EQ(cluster().controller(1).info().dc, "node2");
  EXPECT_EQ(cluster().active_on("A"), Ids{2});
}

TEST_F(ClusterTest, ADaemonThatIsBackBeforeAnybodyWasToldJoinsAnew) {
  for (const std::uint32_t returning : {1U, 2U}) {  // the DC, and another
    make(with(2, {"A", "B"}));
    cluster().boot_all();
    settle();
    cluster().restart_daemon(returning);
    settle();
    cluster().run_for(kLong);
    settle();
    EXPECT_EQ(cluster().controller(1).info().dc, cluster().controller(2).info().dc);
    EXPECT_EQ(cluster().active_on("A").size(), 1U);
    EXPECT_EQ(cluster().active_on("B").size(), 1U);
    ASSERT_TRUE(cluster().violations().empty())
        << cluster().violations().front() << cluster().trace();
  }
}

TEST_F(ClusterTest, ADcThatDiesInTheMiddleIsReplacedAndTheWorkGoesOn) {
  make(with(3, {"A"}));
  cluster().boot(1);
  settle();
  cluster().boot(2);
  cluster().boot(3);
  settle();
  cluster().change(2, target_role("A", "Stopped"));
  settle();
  cluster().set_behaviour("A", {.fail_percent = 0,
                                .hang_percent = 0,
                                .shortest = Duration{5'000},
                                .longest = Duration{5'000}});
  cluster().change(2, target_role("A", "Started"));
  ASSERT_TRUE(cluster().run_until([this] { return cluster().runs("A", "start") == 2; }, kLong));
  const std::uint32_t dc = 1;
  cluster().crash(dc);
  settle();
  EXPECT_EQ(cluster().active_on("A").size(), 1U);
}

TEST_F(ClusterTest, AChangeIsAnsweredAfterItIsOnDiskAndIdleAfterItIsDone) {
  make(with(3, {"A"}));
  cluster().boot_all();
  settle();
  const std::uint64_t change = cluster().change(3, target_role("A", "Stopped"));
  EXPECT_EQ(cluster().reply(change), nullptr);
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(change) != nullptr; }, kLong));
  EXPECT_FALSE(cluster().reply(change)->error);
  const std::uint64_t idle = cluster().await_idle(3);
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(idle) != nullptr; }, kLong))
      << cluster().trace();
  EXPECT_TRUE(cluster().active_on("A").empty());
}

TEST_F(ClusterTest, ARefusedChangeSaysWhy) {
  make(with(1, {"A"}));
  cluster().boot_all();
  settle();
  const std::uint64_t change =
      cluster().change(1, {{.kind = cib::Edit::Kind::remove,
                            .path = "/cib/configuration/resources/primitive[@id='X']",
                            .xml = {},
                            .attributes = {},
                            .before = {}}});
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(change) != nullptr; }, kLong));
  ASSERT_TRUE(cluster().reply(change)->error);
  EXPECT_FALSE(cluster().reply(change)->error->context.empty());
}

TEST_F(ClusterTest, ANodeTakenOutOfTheConfigurationIsListedAgain) {
  make(with(2, {"A"}));
  cluster().boot_all();
  settle();
  const std::size_t stops = cluster().runs("A", "stop");
  const std::uint64_t change = cluster().change(1, {{.kind = cib::Edit::Kind::remove_all,
                                                     .path = "/cib/configuration/nodes/node",
                                                     .xml = {},
                                                     .attributes = {},
                                                     .before = {}}});
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(change) != nullptr; }, kLong));
  ASSERT_FALSE(cluster().reply(change)->error) << cluster().reply(change)->error->context;
  settle();
  for (const std::uint32_t node : {1U, 2U}) {
    EXPECT_TRUE(cib::lists_node(cluster().controller(node).cib(), "node1"));
    EXPECT_TRUE(cib::lists_node(cluster().controller(node).cib(), "node2"));
  }
  EXPECT_EQ(cluster().runs("A", "stop"), stops);
}

TEST_F(ClusterTest, AConfigurationThatCallsNodesOtherwiseIsCorrected) {
  make(with(2, {"A"}));
  cluster().boot_all();
  settle();
  const std::size_t stops = cluster().runs("A", "stop");
  cib::Change renamed;
  for (const std::string name : {"node1", "node2"}) {
    renamed.push_back({.kind = cib::Edit::Kind::set_attributes,
                       .path = "/cib/configuration/nodes/node[@uname='" + name + "']",
                       .attributes = {{"uname", name + ".example.org"}}});
  }
  const std::uint64_t change = cluster().change(2, renamed);
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(change) != nullptr; }, kLong));
  ASSERT_FALSE(cluster().reply(change)->error) << cluster().reply(change)->error->context;
  settle();
  for (const std::uint32_t node : {1U, 2U}) {
    const cib::Document& cib = cluster().controller(node).cib();
    EXPECT_TRUE(cib::lists_node(cib, "node1"));
    EXPECT_TRUE(cib::lists_node(cib, "node2"));
    EXPECT_FALSE(cib::lists_node(cib, "node1.example.org")) << cib.text();
    EXPECT_FALSE(cib::lists_node(cib, "node2.example.org"));
  }
  EXPECT_EQ(cluster().runs("A", "stop"), stops);
}

TEST_F(ClusterTest, HostsOfOneNameAreNodesOfTheirOwn) {
  Options options = with(3, {"A", "B"});
  options.host_name = "debian";
  make(options);
  cluster().boot_all();
  settle();
  EXPECT_EQ(cluster().active_on("A").size(), 1U);
  EXPECT_EQ(cluster().runs("A", "start"), 1U) << "the order was meant for one host";
  const cib::Document& cib = cluster().controller(2).cib();
  for (const char* name : {"debian", "debian-2", "debian-3"}) {
    EXPECT_TRUE(cib::lists_node(cib, name)) << name << "\n" << cib.text();
  }
}

TEST_F(ClusterTest, ASlowActionHoldsBackNothingElse) {
  make(with(2, {"Slow", "Quick"}));
  cluster().boot_all();
  settle();
  cluster().set_behaviour("Slow", {.fail_percent = 0,
                                   .hang_percent = 0,
                                   .shortest = Duration{15'000},
                                   .longest = Duration{15'000}});
  cluster().change(1, target_role("Slow", "Stopped"));
  ASSERT_TRUE(cluster().run_until([this] { return cluster().runs("Slow", "stop") == 1; }, kLong));
  cluster().change(1, target_role("Quick", "Stopped"));
  ASSERT_TRUE(
      cluster().run_until([this] { return cluster().active_on("Quick").empty(); }, Duration{2'000}))
      << cluster().trace();
  EXPECT_FALSE(cluster().active_on("Slow").empty());
  settle();
  EXPECT_EQ(cluster().runs("Slow", "stop"), 1U);
}

TEST_F(ClusterTest, ANodeThatLeavesStopsItsResourcesFirst) {
  make(with(2, {"A"}));
  cluster().boot(1);
  settle();
  cluster().boot(2);
  settle();
  cluster().shut_down(1);
  ASSERT_TRUE(cluster().run_until([this] { return !cluster().is_up(1); }, kLong))
      << cluster().trace();
  settle();
  EXPECT_EQ(cluster().active_on("A"), Ids{2});
  EXPECT_NE(cluster().controller(2).cib().text().find("expected=\"down\""), std::string::npos);
}

TEST_F(ClusterTest, ANodeWithoutAnEngineStopsItsOwnResourcesAndLeaves) {
  make(with(1, {"A"}));
  cluster().boot(1);
  settle();
  cluster().restart_engine(1);
  EXPECT_FALSE(cluster().controller(1).info().connected);
  EXPECT_EQ(cluster().active_on("A"), Ids{1});
  const std::uint64_t refused = cluster().change(1, target_role("A", "Stopped"));
  ASSERT_NE(cluster().reply(refused), nullptr);
  EXPECT_EQ(cluster().reply(refused)->error->code, make_error_code(Errc::unavailable));
  cluster().shut_down(1);
  ASSERT_TRUE(cluster().run_until([this] { return !cluster().is_up(1); }, kLong))
      << cluster().trace();
  EXPECT_EQ(cluster().runs("A", "stop"), 1U);
}

TEST_F(ClusterTest, WhoseEngineIsBackInTimeKeepsWhatRuns) {
  make(with(2, {"A"}));
  cluster().boot_all();
  settle();
  cluster().lose_engine(1, Duration{6'000}, Duration{2'500});
  cluster().run_for(kLong);
  settle();
  EXPECT_EQ(cluster().active_on("A"), Ids{1});
  EXPECT_EQ(cluster().runs("A", "stop"), 0U) << cluster().trace();
}

TEST_F(ClusterTest, WhoseEngineStaysAwayStopsWhatOthersStart) {
  make(with(2, {"A"}));
  cluster().boot_all();
  settle();
  cluster().lose_engine(1, Duration{6'000}, kLong);
  cluster().run_for(Duration{2'900});
  EXPECT_EQ(cluster().active_on("A"), Ids{1});
  cluster().run_for(Duration{3'000});
  EXPECT_EQ(cluster().active_on("A"), Ids{}) << cluster().trace();
  cluster().run_for(Duration{10'000});
  EXPECT_EQ(cluster().active_on("A"), Ids{2});
  EXPECT_TRUE(cluster().is_up(1)) << "it waits for its engine";
  cluster().run_for(kLong);
  settle();
  EXPECT_TRUE(cluster().controller(1).info().synced);
  EXPECT_EQ(cluster().active_on("A").size(), 1U);
}

TEST_F(ClusterTest, AnEngineThatDiesAgainAndAgainKeepsNobodyFromComingBack) {
  Options options = with(2, {"A"});
  options.planner = {};
  make(options);
  cluster().boot_all();
  settle();
  for (int time = 0; time < 3; ++time) {
    cluster().lose_engine(1, Duration{2'000}, Duration{5'000});
    cluster().run_for(Duration{5'500});
  }
  settle();
  EXPECT_TRUE(cluster().controller(1).info().synced);
  EXPECT_EQ(cluster().active_on("A").size(), 1U) << cluster().trace();
}

TEST_F(ClusterTest, WhatIsNotStoppedInTimeWithoutAnEngineIsSaid) {
  Options options = with(2, {"A"});
  options.clones = {"A"};  // only fencing could prevent that it runs twice
  make(options);
  cluster().boot_all();
  settle();
  cluster().set_behaviour("A", {.shortest = kLong, .longest = kLong});
  cluster().lose_engine(1, Duration{6'000}, 10 * kLong);
  cluster().run_for(Duration{4'000});
  EXPECT_THAT(cluster().controller(1).info().blocked,
              testing::Contains(testing::HasSubstr("Waiting for stop A on node1")));
  cluster().run_for(Duration{4'000});
  EXPECT_THAT(cluster().controller(1).info().blocked,
              testing::Contains(testing::HasSubstr("which only fencing prevents")));
}

TEST_F(ClusterTest, OrdersFromBeforeAPauseAreVoid) {
  Options options = with(2, {"A"});
  options.cib = simple_cib({"A"});
  make(options);
  cluster().boot(2);  // the DC
  settle();
  const std::uint64_t stopped = cluster().change(2, target_role("A", "Stopped"));
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(stopped) != nullptr; }, kLong));
  cluster().boot(1);
  settle();
  cluster().freeze(1);
  cluster().change(2, target_role("A", "Started"));
  cluster().run_for(Duration{1'000});  // node1 is told to start it
  cluster().partition({{1}, {2}});
  cluster().run_for(Duration{5'000});
  ASSERT_EQ(cluster().active_on("A"), Ids{2}) << cluster().trace();
  cluster().heal();
  cluster().run_for(Duration{5'000});
  cluster().thaw(1);
  settle();
  EXPECT_EQ(cluster().active_on("A").size(), 1U) << cluster().trace();
}

TEST_F(ClusterTest, WhoAnswersJoinsAlthoughAnotherNewcomerIsSilent) {
  make(with(4, {"A"}));
  cluster().boot(1);
  cluster().boot(2);
  cluster().boot(3);
  settle();
  cluster().crash(3);
  cluster().run_for(Duration{1'000});
  cluster().boot(4);
  cluster().freeze(4);
  cluster().boot(3);
  const auto joined = [this] { return cluster().controller(3).info().synced; };
  ASSERT_TRUE(cluster().run_until(joined, Duration{30'000})) << cluster().trace();
  cluster().thaw(4);
  settle();
  EXPECT_TRUE(cluster().controller(4).info().synced);
}

TEST_F(ClusterTest, AReturnThatNobodyWasToldOfIsNoticedByItsOffer) {
  make(with(2, {"A"}));
  cluster().boot_all();
  settle();
  cluster().restart_unnoticed(1);
  ASSERT_TRUE(cluster().run_until([this] { return cluster().settled(); }, Duration{5'000}))
      << cluster().trace();
  EXPECT_EQ(cluster().active_on("A"), Ids{1});
}

TEST_F(ClusterTest, ANodeThatCannotStopAResourceDoesNotLeaveItBehind) {
  Options options = with(2, {"A"});
  options.planner = {};
  make(options);
  cluster().boot_all();
  settle();
  const std::uint32_t home = cluster().active_on("A").front();
  const std::uint32_t other = 3 - home;
  cluster().set_behaviour("A", {.stop_fail_percent = 100});
  cluster().shut_down(home);
  cluster().run_for(kLong);
  ASSERT_TRUE(cluster().is_up(home)) << cluster().trace();
  EXPECT_EQ(cluster().active_on("A"), Ids{home});
  for (const std::uint32_t node : {home, other}) {
    EXPECT_THAT(cluster().controller(node).info().notices,
                testing::ElementsAre(testing::HasSubstr("resources that failed to stop: A")));
  }
  cluster().set_behaviour("A", {});
  cluster().change(other, forget("A"));
  ASSERT_TRUE(cluster().run_until([&] { return !cluster().is_up(home); }, kLong))
      << cluster().trace();
  settle();
  EXPECT_EQ(cluster().active_on("A"), Ids{other});
}

TEST_F(ClusterTest, AfterShutdownEscalationANodeLeavesAllTheSame) {
  test::Cib cib = simple_configuration({"A"});
  cib.properties.push_back({"shutdown-escalation", "3min", "o-se"});
  make(scheduled(2, cib));
  cluster().boot_all();
  settle();
  const std::uint32_t home = cluster().active_on("A").front();
  cluster().set_behaviour("A", {.stop_fail_percent = 100});
  cluster().shut_down(home);
  cluster().run_for(Duration{170'000});
  EXPECT_TRUE(cluster().is_up(home)) << cluster().trace();
  cluster().run_for(Duration{20'000});
  EXPECT_FALSE(cluster().is_up(home)) << cluster().trace();
}

TEST_F(ClusterTest, WhatNobodyHasConfiguredYetIsNotKeptAside) {
  Options options = with(3, {});
  options.cib.clear();
  make(options);
  cluster().partition({{1}, {2, 3}});
  cluster().boot_all();
  settle();
  cluster().heal();
  settle();
  EXPECT_EQ(cluster().kept_aside(), 0U) << cluster().trace();
}

TEST_F(ClusterTest, AReconnectedNodeIsProbedAndKeepsWhatRuns) {
  make(with(2, {"A"}));
  cluster().boot(1);
  settle();
  cluster().boot(2);
  settle();
  cluster().restart_engine(1);
  settle();
  EXPECT_EQ(cluster().active_on("A").size(), 1U);
}

TEST_F(ClusterTest, AQuorateHistoryWinsAndTheOtherIsKeptAside) {
  make(with(3, {"A"}));
  cluster().boot_all();
  settle();
  cluster().partition({{1}, {2, 3}});
  settle();
  for (int index = 0; index < 3; ++index) {
    cluster().change(1, target_role("A", index % 2 == 0 ? "Stopped" : "Started"));
    cluster().run_for(Duration{200});
  }
  settle();
  const cib::Version lonely = cluster().controller(1).cib().version();
  EXPECT_GT(lonely, cluster().controller(2).cib().version());
  cluster().heal();
  settle();
  EXPECT_EQ(cluster().kept_aside(), 1U);
  EXPECT_EQ(cluster().active_on("A").size(), 1U);
}

TEST_F(ClusterTest, AWinnerThatDiesBeforeItSentItsStateLeavesAWorkingLoser) {
  make(with(2, {"A"}));
  cluster().partition({{1}, {2}});
  cluster().boot_all();
  settle();
  cluster().change(2, target_role("A", "Started"));  // the newer configuration wins
  settle();
  cluster().heal();
  const auto waits = [this] {
    const controller::ClusterInfo info = cluster().controller(1).info();
    return info.connected && !info.synced;
  };
  ASSERT_TRUE(cluster().run_until(waits, Duration{5'000})) << cluster().trace();
  cluster().crash(2);
  settle();
  EXPECT_EQ(cluster().active_on("A"), Ids{1});
  const std::uint64_t change = cluster().change(1, target_role("A", "Stopped"));
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(change) != nullptr; }, kLong))
      << cluster().trace();
  EXPECT_FALSE(cluster().reply(change)->error);
}

/// Members of the first release may not have seen that somebody came, and ignore a lower ballot.
TEST(Joining, GoesFarAheadWhenNobodyAnswers) {
  controller::Controller node({1, "node1"}, cib::Document(), "node1#1");
  // The node hears itself and nobody else.
  const auto ballot_after = [&](const controller::Event& event) {
    std::uint64_t ballot = 0;
    for (const controller::Effect& effect : node.handle(event, {})) {
      if (const auto* sent = std::get_if<controller::Broadcast>(&effect)) {
        const auto message = controller::Transport(2).receive(1, sent->payload);
        const auto envelope = controller::decode(message->value());
        ballot = std::get<controller::Offer>(envelope->message).ballot;
        EXPECT_TRUE(node.handle(controller::MessageArrived{1, sent->payload}, {}).empty());
      }
    }
    return ballot;
  };
  const model::Node self{1, "node1"};
  const model::Node other{2, "node2"};
  const model::View view{.ring_seq = 1,
                         .quorate = true,
                         .hosts = {self, other},
                         .members = {{self, 1}, {other, 1}},
                         .configured = {self, other}};
  EXPECT_EQ(ballot_after(controller::ViewChanged{view}), 1U);
  constexpr std::uint64_t kSyncWatch = 3;
  EXPECT_GT(ballot_after(controller::TimerFired{kSyncWatch}), 1'000'000U);
}

TEST_F(ClusterTest, AClusterIsUpgradedHostByHostAndNothingElseMoves) {
  test::Cib cib = simple_configuration({"A", "B", "C"});
  cib.sections = {test::rsc_defaults({{"resource-stickiness", "1", "d-s"}}, "d")};
  make(scheduled(3, cib));
  for (const std::uint32_t id : {1U, 2U, 3U}) {
    cluster().install(id, 0);
  }
  cluster().boot_all();
  settle();
  for (const std::uint32_t id : {2U, 1U, 3U}) {
    std::map<std::string, std::size_t> starts;
    for (const char* resource : {"A", "B", "C"}) {
      if (cluster().active_on(resource) != Ids{id}) {
        starts[resource] = cluster().runs(resource, "start");
      }
    }
    cluster().shut_down(id);
    ASSERT_TRUE(cluster().run_until([&] { return !cluster().is_up(id); }, kLong));
    settle();
    cluster().install(id, controller::kLevel);
    cluster().boot(id);
    settle();
    EXPECT_EQ(cluster().controller(id).info().level, id == 3 ? controller::kLevel : 0);
    EXPECT_EQ(cluster().controller(id).info().may_restart, id == 3);
    for (const auto& [resource, before] : starts) {
      EXPECT_EQ(cluster().runs(resource, "start"), before) << resource << cluster().trace();
    }
  }
  for (const char* resource : {"A", "B", "C"}) {
    EXPECT_EQ(cluster().active_on(resource).size(), 1U);
  }
  cluster().crash(2);
  cluster().install(2, 0);  // somebody goes back
  cluster().boot(2);
  settle();
  EXPECT_EQ(cluster().controller(1).info().level, 0);
  EXPECT_EQ(cluster().controller(2).info().dc, cluster().controller(3).info().dc);
}

/// A message may come back to its sender before anybody else has it, or without anybody.
TEST_F(ClusterTest, AChangeIsAcceptedWhenAMajorityHasIt) {
  make(with(3, {"A"}));
  cluster().boot_all();
  settle();
  cluster().freeze(2);
  cluster().freeze(3);
  const std::uint64_t shared = cluster().change(1, target_role("A", "Stopped"));
  cluster().run_for(Duration{1'000});
  EXPECT_EQ(cluster().reply(shared), nullptr);
  cluster().thaw(2);
  cluster().run_for(Duration{1'000});
  ASSERT_NE(cluster().reply(shared), nullptr);
  EXPECT_FALSE(cluster().reply(shared)->error);
  EXPECT_EQ(cluster().reply(shared)->detail.find("no quorum"), std::string::npos);

  cluster().freeze(2);
  const std::uint64_t alone = cluster().change(1, target_role("A", "Started"));
  cluster().run_for(Duration{1'000});
  EXPECT_EQ(cluster().reply(alone), nullptr);
  cluster().partition({{1}, {2, 3}});
  cluster().run_for(Duration{1'000});
  ASSERT_NE(cluster().reply(alone), nullptr);
  EXPECT_NE(cluster().reply(alone)->detail.find("no quorum"), std::string::npos);
}

/// node3 was off while the others took a change. Now node2's host makes it quorate, but not its
/// daemon, which knows the change.
class OldCopyTest : public ClusterTest {
 protected:
  void SetUp() override {
    make(with(3, {"A"}));
    cluster().boot_all();
    settle();
    cluster().crash(3);
    settle();
    cluster().change_marked(1);
    cluster().run_for(Duration{1'000});
    cluster().crash(1);
    cluster().kill_daemon(2);
    cluster().boot(3);
    cluster().run_for(Duration{50'000});
  }
  std::size_t changes(std::uint32_t id) {
    return cluster().controller(id).cib().text().find("change-") == std::string::npos ? 0 : 1;
  }
};

TEST_F(OldCopyTest, DecidesNothingUntilThoseWhoMayKnowMoreAreThere) {
  const controller::ClusterInfo info = cluster().controller(3).info();
  EXPECT_FALSE(info.view.quorate);
  ASSERT_EQ(info.blocked.size(), 1U);
  EXPECT_NE(info.blocked[0].find("node2 is a corosync member, but its mainstayd has not joined"),
            std::string::npos);
  EXPECT_EQ(changes(3), 0U);
  cluster().boot(2);
  settle();
  EXPECT_EQ(changes(3), 1U);
  EXPECT_TRUE(cluster().controller(3).info().view.quorate);
}

TEST_F(OldCopyTest, GoesOnAfterTheStatedTimeAndTakesTheNewerConfigurationLater) {
  cluster().run_for(Duration{15'000});
  settle();
  EXPECT_TRUE(cluster().controller(3).info().view.quorate);
  EXPECT_NE(cluster().trace().find("it takes effect when they join hosts=node2"), std::string::npos)
      << cluster().trace();
  cluster().boot(2);
  settle();
  EXPECT_EQ(changes(3), 1U);
  EXPECT_EQ(cluster().kept_aside(), 0U);
}

/// A runs on node1, whose daemon dies or is restarted while corosync and A go on.
class LostDaemonTest : public ClusterTest {
 protected:
  void SetUp() override {
    test::Cib cib = simple_configuration({"A"});
    cib.constraints = {test::location("l", "A", "node1", "10")};
    make(scheduled(3, cib));
    cluster().boot_all();
    settle();
    ASSERT_EQ(cluster().active_on("A"), Ids{1});
  }
  std::string blocked() {
    std::string text;
    for (const std::string& sentence : cluster().controller(2).info().blocked) {
      text += sentence + "\n";
    }
    return text;
  }
};

TEST_F(LostDaemonTest, WhatItRanStaysAndIsTakenOver) {
  cluster().kill_daemon(1);
  cluster().run_for(Duration{50'000});
  EXPECT_EQ(cluster().active_on("A"), Ids{1}) << cluster().trace();
  EXPECT_NE(blocked().find("node1 is a corosync member, but its mainstayd is not running"),
            std::string::npos)
      << blocked();
  const std::size_t monitors = cluster().runs("A", "monitor");
  cluster().boot(1);
  cluster().run_for(Duration{30'000});
  settle();
  EXPECT_EQ(cluster().active_on("A"), Ids{1});
  EXPECT_EQ(cluster().runs("A", "start"), 1U);
  EXPECT_GE(cluster().runs("A", "monitor"), monitors + 3);
  EXPECT_TRUE(blocked().empty()) << blocked();
  EXPECT_EQ(cluster().controller(2).cib().text().find("\"maintenance\""), std::string::npos);
}

TEST_F(LostDaemonTest, IsGivenUpAfterTheStatedTime) {
  cluster().kill_daemon(1);
  cluster().run_for(Duration{50'000});
  cluster().break_resource("A");
  EXPECT_EQ(cluster().runs("A", "start"), 1U);
  cluster().run_for(Duration{15'000});
  settle();
  ASSERT_EQ(cluster().active_on("A").size(), 1U) << cluster().trace();
  EXPECT_NE(cluster().active_on("A"), Ids{1});
  EXPECT_TRUE(blocked().empty()) << blocked();
}

TEST_F(LostDaemonTest, IsNotRestartedWhereNobodyWouldWaitForIt) {
  EXPECT_TRUE(cluster().controller(1).info().may_restart);
  cluster().change(
      2,
      {{.kind = cib::Edit::Kind::merge,
        .path = "/cib/configuration/crm_config",
        .xml =
            test::nvset("cluster_property_set", "p", {{"lost-daemon-timeout", "2s", "p-l"}}).xml(),
        .attributes = {},
        .before = {}}});
  cluster().run_for(Duration{1'000});
  EXPECT_FALSE(cluster().controller(1).info().may_restart);
}

TEST_F(LostDaemonTest, TheHostsEndIsAnEndAtOnce) {
  cluster().kill_daemon(1);
  cluster().run_for(Duration{5'000});
  cluster().crash(1);
  ASSERT_TRUE(
      cluster().run_until([this] { return !cluster().active_on("A").empty(); }, Duration{2'000}))
      << cluster().trace();
}

TEST_F(LostDaemonTest, OtherResourcesAreRecoveredMeanwhile) {
  cluster().change(2, {{.kind = cib::Edit::Kind::create,
                        .path = "/cib/configuration/resources",
                        .xml = test::primitive("B").op("monitor", "10s", {{"id", "B-m"}}).xml(),
                        .attributes = {},
                        .before = {}}});
  cluster().run_for(Duration{2'000});
  settle();
  ASSERT_EQ(cluster().active_on("B").size(), 1U);
  ASSERT_NE(cluster().active_on("B"), Ids{1});
  cluster().kill_daemon(1);
  cluster().run_for(Duration{1'000});
  cluster().break_resource("B");
  ASSERT_TRUE(
      cluster().run_until([this] { return !cluster().active_on("B").empty(); }, Duration{15'000}))
      << cluster().trace();
}

TEST_F(LostDaemonTest, InMaintenanceItIsWaitedForWithoutEnd) {
  const auto maintenance = [](const std::string& value) {
    return cib::Change{
        {.kind = cib::Edit::Kind::merge,
         .path = "/cib/configuration/nodes/node[@uname='node1']",
         .xml = test::nvset("instance_attributes", "n1", {{"maintenance", value, "n1-m"}}).xml(),
         .attributes = {},
         .before = {}}};
  };
  cluster().change(2, maintenance("true"));
  cluster().run_for(Duration{1'000});
  cluster().stop_daemon(1);
  ASSERT_TRUE(cluster().run_until([this] { return !cluster().is_up(1); }, kLong))
      << cluster().trace();
  cluster().run_for(Duration{3'600'000});
  EXPECT_EQ(cluster().active_on("A"), Ids{1}) << cluster().trace();
  cluster().boot(1);
  settle();
  cluster().change(2, maintenance("false"));
  cluster().run_for(Duration{5'000});
  settle();
  EXPECT_EQ(cluster().active_on("A"), Ids{1});
  EXPECT_EQ(cluster().runs("A", "start"), 1U);
  EXPECT_EQ(cluster().runs("A", "stop"), 0U);
}

class StartingHostTest : public ClusterTest {
 protected:
  void SetUp() override {
    Options options = with(2, {"A"});
    options.gathering = Duration{5'000};
    make(options);
    cluster().boot(1);
    cluster().run_for(Duration{1'000});
    EXPECT_TRUE(cluster().active_on("A").empty());  // the other host may be there
    cluster().run_for(Duration{5'000});
    settle();
    ASSERT_EQ(cluster().active_on("A"), Ids{1}) << cluster().trace();
  }
};

TEST_F(StartingHostTest, StartsNothingBeforeItCanKnowTheOthers) {
  cluster().boot_unmet(2, Duration{3'000});
  for (int tick = 0; tick < 100; ++tick) {
    cluster().run_for(Duration{100});
    ASSERT_EQ(cluster().active_on("A"), Ids{1}) << cluster().trace();
  }
  settle();
  EXPECT_EQ(cluster().runs("A", "start"), 1U);
}

TEST_F(StartingHostTest, AcknowledgesAChangeOnlyWhenTheClusterHasIt) {
  const auto edit = [](const std::string& role) { return target_role("A", role); };
  cluster().change(1, edit("Started"));
  cluster().change(1, edit("Stopped"));
  settle();
  cluster().boot_unmet(2, Duration{3'000});
  cluster().run_for(Duration{100});
  EXPECT_FALSE(cluster().controller(2).info().synced);
  const std::uint64_t change = cluster().change(2, edit("Started"));
  cluster().run_for(Duration{2'000});
  EXPECT_EQ(cluster().reply(change), nullptr);
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(change) != nullptr; }, kLong));
  EXPECT_FALSE(cluster().reply(change)->error);
  settle();
  EXPECT_EQ(cluster().active_on("A").size(), 1U) << cluster().controller(1).cib().text();
  EXPECT_EQ(cluster().kept_aside(), 0U);
}

TEST_F(StartingHostTest, RefusesAChangeThatNobodyWouldHear) {
  cluster().freeze(1);
  cluster().boot(2);
  cluster().run_for(Duration{100});
  const std::uint64_t change = cluster().change(2, target_role("A", "Stopped"));
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(change) != nullptr; }, kLong));
  ASSERT_TRUE(cluster().reply(change)->error);
  EXPECT_NE(cluster().reply(change)->error->context.find("joining"), std::string::npos);
  cluster().thaw(1);
  settle();
  EXPECT_EQ(cluster().active_on("A"), Ids{1});
}

TEST_F(ClusterTest, ANewcomerThatHangsStopsNobody) {
  make(with(3, {"A"}));
  cluster().boot(1);
  cluster().boot(2);
  settle();
  cluster().freeze(3);
  cluster().boot(3);
  cluster().run_for(Duration{1'000});
  cluster().break_resource("A");
  ASSERT_TRUE(cluster().run_until([this] { return cluster().runs("A", "start") == 2; }, kLong))
      << cluster().trace();
  cluster().thaw(3);
  settle();
  EXPECT_EQ(cluster().controller(3).info().dc, cluster().controller(1).info().dc);
  EXPECT_EQ(cluster().active_on("A").size(), 1U);
}

TEST_F(ClusterTest, AFencingThatNothingCanDoBlocksAndIsSaid) {
  test::Cib cib = simple_configuration({"A"});
  cib.properties = {{"stonith-enabled", "true", "o1"}};
  cib.resources.push_back(test::primitive("F", "stonith:fence_dummy")
                              .params({{"pcmk_host_list", "another", "F-l"}}, "F-i"));
  make(scheduled(3, cib));
  cluster().boot_all();
  settle();
  ASSERT_EQ(cluster().active_on("A").size(), 1U) << cluster().trace();
  cluster().crash(cluster().active_on("A").front());
  settle();
  const auto up = *cluster().up_hosts().begin();
  EXPECT_TRUE(cluster().active_on("A").empty());
  ASSERT_FALSE(cluster().controller(up).info().blocked.empty()) << cluster().trace();
  EXPECT_NE(cluster().controller(up).info().blocked.front().find("must be fenced"),
            std::string::npos)
      << cluster().controller(up).info().blocked.front();
}

TEST_F(ClusterTest, PastFencingsAreForgottenForWhoMayFence) {
  test::Cib cib = simple_configuration({"A"});
  cib.properties.push_back({"enable-acl", "true", "o2"});
  Options options = with(3, {"A"});
  options.cib = cib.xml();
  make(options);
  cluster().boot_all();
  settle();
  cluster().crash(3);
  settle();
  cluster().confirm_fenced(1, "node3");
  const auto past = [this] { return cluster().controller(1).info().past_fencings.size(); };
  ASSERT_TRUE(cluster().run_until([&] { return past() == 1; }, kLong)) << cluster().trace();

  const auto is_refused = [this](const std::string& node, const cib::User& user) {
    const std::uint64_t asked = cluster().forget_fencings(1, node, user);
    EXPECT_TRUE(cluster().run_until([&] { return cluster().reply(asked) != nullptr; }, kLong));
    return cluster().reply(asked)->error.has_value();
  };
  const cib::User alice{.name = "alice", .groups = {}, .privileged = false};
  EXPECT_TRUE(is_refused("node3", alice));
  EXPECT_TRUE(is_refused("", alice));
  EXPECT_EQ(past(), 1U);
  EXPECT_FALSE(is_refused("", {}));
  EXPECT_EQ(past(), 0U);
}

TEST_F(ClusterTest, ACleanupForgetsTheFailureAndNothingElseStops) {
  Options options = with(2, {"A", "B"});
  options.planner = {};
  make(options);
  cluster().boot_all();
  settle();
  cluster().break_resource("A");
  ASSERT_TRUE(cluster().run_until([this] { return cluster().runs("A", "start") == 2; }, kLong));
  settle();
  cluster().change(1, forget("A"));
  cluster().run_for(Duration{2'000});
  settle();
  EXPECT_EQ(cluster().controller(2).cib().text().find("fail-count"), std::string::npos);
  EXPECT_EQ(cluster().runs("A", "start"), 2U);
  EXPECT_EQ(cluster().runs("A", "stop"), 1U);
  const std::size_t monitors = cluster().runs("A", "monitor");
  cluster().run_for(Duration{60'000});
  EXPECT_GE(cluster().runs("A", "monitor"), monitors + 5);
  cluster().break_resource("A");
  ASSERT_TRUE(cluster().run_until([this] { return cluster().runs("A", "start") == 3; }, kLong))
      << cluster().trace();
  EXPECT_EQ(cluster().runs("B", "start"), 1U);
}

TEST_F(ClusterTest, ALargeChangeTravelsInPieces) {
  make(with(3, {"A"}));
  cluster().boot_all();
  settle();
  cib::Change change;
  for (int index = 0; index < 2'000; ++index) {
    const std::string id = "big" + std::to_string(index);
    const test::NvPairs meta = {{"target-role", "Stopped", id + "-r"},
                                {"note", std::string(600, 'x'), id + "-d"}};
    change.push_back({.kind = cib::Edit::Kind::create,
                      .path = "/cib/configuration/resources",
                      .xml = test::primitive(id).meta(meta, id + "-m").xml(),
                      .attributes = {},
                      .before = {}});
  }
  cluster().partition({{1, 2}, {3}});
  settle();
  const std::uint64_t request = cluster().change(2, change);
  cluster().heal();  // while the pieces are on the way
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(request) != nullptr; }, kLong));
  ASSERT_FALSE(cluster().reply(request)->error) << cluster().reply(request)->error->context;
  settle();
  EXPECT_NE(cluster().controller(3).cib().compact_text().find("big1999"), std::string::npos);
}

std::string cib_with(const test::Elements& resources, const test::Elements& constraints = {}) {
  test::Cib cib = simple_configuration({});
  cib.resources = resources;
  cib.constraints = constraints;
  return cib.xml();
}

cib::Change node_attribute(const std::string& node, const std::string& name,
                           const std::string& value) {
  return {
      {.kind = cib::Edit::Kind::merge,
       .path = "/cib/configuration/nodes/node[@uname='" + node + "']",
       .xml = test::nvset("instance_attributes", "set-" + node, {{name, value, name + "-" + node}})
                  .xml(),
       .attributes = {},
       .before = {}}};
}

TEST_F(ClusterTest, WhatCanMigrateIsNeverStoppedOnTheWay) {
  make(
      {.nodes = 2,
       .seed = 7,
       .two_node = true,
       .planner = {},
       .cib = cib_with({test::primitive("VM").meta({{"allow-migrate", "true", "VM-a"}}, "VM-m")})});
  cluster().boot_all();
  settle();
  ASSERT_EQ(cluster().active_on("VM").size(), 1U);
  const std::uint32_t source = cluster().active_on("VM").front();
  const std::size_t starts = cluster().runs("VM", "start");
  const std::uint64_t change =
      cluster().change(1, node_attribute(cluster().node_name(source), "standby", "on"));
  ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(change) != nullptr; }, kLong));
  settle();
  EXPECT_EQ(cluster().active_on("VM"), Ids{3 - source});
  EXPECT_EQ(cluster().runs("VM", "migrate_to"), 1U);
  EXPECT_EQ(cluster().runs("VM", "migrate_from"), 1U);
  EXPECT_EQ(cluster().runs("VM", "start"), starts);
  EXPECT_EQ(cluster().runs("VM", "stop"), 1U);  // what is left at the source
}

test::Element databases() {
  return test::clone("DBs", test::primitive("DB", "ocf:pacemaker:Stateful"))
      .meta({{"promotable", "true", "DBs-p"}, {"notify", "true", "DBs-n"}}, "DBs-m");
}

TEST_F(ClusterTest, APromotableCloneHearsOfItsPromotionAndFailsOver) {
  make({.nodes = 2,
        .seed = 7,
        .two_node = true,
        .planner = {},
        .cib = cib_with({databases()}),
        .clones = {"DB"}});
  cluster().boot_all();
  settle();
  EXPECT_EQ(cluster().active_on("DB"), (Ids{1, 2}));
  EXPECT_TRUE(cluster().promoted_on("DB").empty());  // nobody has a score yet
  for (const auto& [node, score] : {std::pair("node1", "10"), std::pair("node2", "5")}) {
    const std::uint64_t scored = cluster().change(1, node_attribute(node, "master-DB", score));
    ASSERT_TRUE(cluster().run_until([&] { return cluster().reply(scored) != nullptr; }, kLong));
  }
  settle();
  EXPECT_EQ(cluster().promoted_on("DB"), Ids{1});
  EXPECT_GE(cluster().runs("DB", "notify"), 4U);  // before and after, on both
  cluster().crash(1);
  ASSERT_TRUE(cluster().run_until([this] { return cluster().promoted_on("DB") == Ids{2}; }, kLong))
      << cluster().trace();
}

/// Databases set attributes while they are promoted, and each change asks for a new plan.
TEST_F(ClusterTest, WhatWaitsForAPromotionWaitsThroughNewPlans) {
  make({.nodes = 2,
        .seed = 7,
        .two_node = true,
        .planner = {},
        .cib = cib_with({databases(), test::primitive("VIP")},
                        {test::order("o", "DBs", "VIP", "promote", "start")}),
        .clones = {"DB"}});
  std::map<std::string, int> heard;
  cluster().set_behaviour(
      "DB",
      {.shortest = Duration{2'000},
       .longest = Duration{2'000},
       .judge = [&heard](const model::ActionRequest& request, model::ActionOutcome& outcome) {
         if (request.action == "notify") {
           ++heard[request.meta.at("notify_type") + " " + request.meta.at("notify_operation")];
           outcome.exit_code = 1;  // it has no meaning
         }
       }});
  cluster().boot_all();
  settle();
  cluster().set_attribute(1, {.name = "master-DB", .value = "10"});
  ASSERT_TRUE(cluster().run_until([this] { return cluster().runs("DB", "promote") == 1; }, kLong));
  int changes = 0;
  while (cluster().runs("VIP", "start") == 0 && changes < 300) {
    cluster().set_attribute(1, {.name = "lag", .value = std::to_string(++changes)});
    cluster().run_for(Duration{100});
  }
  EXPECT_EQ(cluster().promoted_on("DB"), Ids{1}) << cluster().trace();
  settle();
  EXPECT_EQ(cluster().runs("DB", "promote"), 1U);
  EXPECT_EQ(heard["pre promote"], 2);
  EXPECT_EQ(heard["post promote"], 2);
}

}  // namespace
}  // namespace mainstay::simulation
