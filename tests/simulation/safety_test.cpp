// SPDX-License-Identifier: Apache-2.0
// One scenario for each known violation of the safety rules in ARCHITECTURE.md, with fencing on.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/cib/history.h"
#include "core/controller/plan.h"
#include "tests/simulation/fencing_cluster.h"
#include "tests/support/cib_builder.h"

namespace mainstay::simulation {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using Disk = SimulatedCluster::Disk;

constexpr const char* kWarning = "the change is lost if";

test::Element monitored(const std::string& id, const test::NvPairs& meta = {}) {
  return test::primitive(id).meta(meta, id + "-meta").op("monitor", "3s", {{"id", id + "-m"}});
}

test::Element prefers(const std::string& resource, const std::string& node) {
  return test::location(resource + "-on", resource, node, "100");
}

test::Element ping_rule(const std::string& operation, const test::XmlAttributes& score) {
  const test::Element pingd = test::expression("ping-e", "pingd", operation);
  return test::location("ping", "B", test::rule("ping-r", "", pingd).with(score));
}

class Safety : public FencingTest {
 protected:
  controller::Reply await(std::uint64_t request) {
    until([&] { return cluster().reply(request) != nullptr; });
    return cluster().reply(request) != nullptr ? *cluster().reply(request) : controller::Reply{};
  }
  std::uint64_t begin_change(std::uint32_t id, const std::string& name) {
    return cluster().change(id, {{.path = "/cib/configuration/crm_config/cluster_property_set",
                                  .xml = test::nvpair(name, name, "1").xml()}});
  }
  /// The answer's version and warning.
  std::string change(std::uint32_t id, const std::string& name) {
    const controller::Reply reply = await(begin_change(id, name));
    EXPECT_FALSE(reply.error) << reply.error->context;
    return reply.detail;
  }
  bool has(std::uint32_t id, const std::string& name) {
    return cluster().controller(id).cib().configuration_text().find(name) != std::string::npos;
  }
  std::vector<std::string> notices(std::uint32_t id) {
    return cluster().controller(id).info().notices;
  }
  void pass(Duration time) { cluster().run_for(time); }
  void settle() {
    pass(Duration{1'000});
    until([this] { return cluster().settled(); });
  }
  /// node1 fences node2, which stays off.
  void lose_node2() {
    cluster().crash(2);
    until([this] { return !history(1).empty(); });
    settle();
  }
  static Configuration staying_off(int nodes) {
    return {.nodes = nodes, .options = {{"stonith-action", "off"}}};
  }
};

TEST_F(Safety, AFencedNodeDoesNotOverruleTheSurvivor) {
  make({.options = {{"stonith-action", "off"}}, .delay = "30s", .others = "2s"});
  cluster().partition({{1}, {2}});
  pass(Duration{100});
  EXPECT_THAT(change(2, "doomed-1"), HasSubstr(kWarning));
  EXPECT_THAT(change(2, "doomed-2"), HasSubstr(kWarning));
  until([this] { return !cluster().is_up(2); });
  settle();
  EXPECT_THAT(change(1, "survivor"), Not(HasSubstr(kWarning)));
  for (int ring = 0; ring < 10; ++ring) {
    cluster().partition({{1}, {2}});
  }
  cluster().heal();
  cluster().boot(2);
  settle();
  EXPECT_TRUE(has(2, "survivor"));
  EXPECT_FALSE(has(1, "doomed"));
  EXPECT_EQ(history(2).size(), 1U);
}

TEST_F(Safety, ANodeThatShutsDownStartsNothing) {
  make({.resources = {monitored("B")}, .constraints = {prefers("B", "node2")}});
  settle();
  const std::size_t starts = cluster().runs("B", "start");
  cluster().set_behaviour("B", {.shortest = Duration{50}, .longest = Duration{50}});
  cluster().break_resource("B");
  until([this] { return cluster().runs("B", "stop") > 0; });
  pass(Duration{50});  // The result of the stop precedes the request, and releases the start.
  cluster().stop_daemon(2);
  until([this] { return cluster().active_on("B") == Ids{1}; });
  EXPECT_EQ(cluster().runs("B", "start"), starts + 1);
}

TEST_F(Safety, AFailedWriteIsNotACopy) {
  make({.nodes = 3});
  cluster().set_disk(2, Disk::full);
  EXPECT_THAT(change(1, "on-two-disks"), Not(HasSubstr(kWarning)));
  cluster().set_disk(3, Disk::full);
  EXPECT_THAT(change(1, "on-one-disk"),
              AllOf(HasSubstr("node2, node3 could not"), HasSubstr(kWarning)));
  EXPECT_THAT(notices(1), Contains(HasSubstr("node3 cannot write")));
  cluster().set_disk(2, Disk::healthy);
  cluster().set_disk(3, Disk::healthy);
  pass(Duration{11'000});
  EXPECT_THAT(notices(1), IsEmpty());
}

TEST_F(Safety, AStalledDiskIsNamedAndEndsTheWait) {
  make({});
  cluster().set_disk(2, Disk::stalled);
  const std::uint64_t request = begin_change(1, "stalled");
  pass(Duration{11'000});
  EXPECT_EQ(cluster().reply(request), nullptr);
  EXPECT_THAT(notices(1), Contains(HasSubstr("waiting for node2")));
  EXPECT_THAT(await(request).detail, AllOf(HasSubstr("node2"), HasSubstr(kWarning)));
  cluster().set_disk(2, Disk::healthy);
  pass(Duration{1'000});
  EXPECT_THAT(notices(1), IsEmpty());
}

TEST_F(Safety, AnAcknowledgedChangeReturnsWithTheNodeThatWasSilent) {
  make({.nodes = 3, .options = {{"stonith-enabled", "false"}}});
  cluster().crash(3);
  settle();
  EXPECT_THAT(change(1, "acknowledged"), Not(HasSubstr(kWarning)));
  cluster().kill_daemon(2);
  cluster().crash(1);
  cluster().boot(3);
  pass(Duration{90'000});
  EXPECT_THAT(change(3, "meanwhile"), HasSubstr(kWarning));
  cluster().boot(2);
  settle();
  EXPECT_TRUE(has(3, "acknowledged"));
}

TEST_F(Safety, ANodeThatWasOnlyBehindKeepsNothingAside) {
  make({.nodes = 3, .options = {{"startup-fencing", "false"}}});
  cluster().shut_down(3);
  until([this] { return !cluster().is_up(3); });
  for (int index = 0; index < 3; ++index) {
    change(1, "change" + std::to_string(index));
  }
  cluster().crash(1);
  cluster().crash(2);
  cluster().partition({{1, 2}, {3}});
  cluster().boot_all();
  pass(Duration{1'000});
  cluster().heal();
  settle();
  EXPECT_TRUE(has(3, "change2"));
  EXPECT_EQ(cluster().kept_aside(), 0U);
}

TEST_F(Safety, ANodeWithADamagedStoreWaitsForAConfiguration) {
  make({});
  cluster().kill_daemon(1);
  cluster().kill_daemon(2);
  cluster().damage_store(1);
  cluster().boot(1);
  pass(Duration{90'000});
  EXPECT_EQ(cluster().runs("A", "stop"), 0U);
  EXPECT_TRUE(await(begin_change(1, "early")).error);
  cluster().boot(2);
  settle();
  EXPECT_TRUE(has(1, "ipmi2"));
  EXPECT_EQ(cluster().runs("A", "stop"), 0U);
}

TEST_F(Safety, ANodeWithADamagedStoreDoesNotConfirmAnOldConfiguration) {
  make({.nodes = 3, .options = {{"startup-fencing", "false"}}});
  cluster().shut_down(3);
  until([this] { return !cluster().is_up(3); });
  EXPECT_THAT(change(1, "acknowledged"), Not(HasSubstr(kWarning)));
  cluster().crash(1);
  cluster().crash(2);
  cluster().damage_store(1);
  cluster().boot(1);
  cluster().boot(3);
  settle();
  cluster().restart_daemon(1);
  settle();
  EXPECT_THAT(notices(1), Contains(HasSubstr("may be outdated")));
  EXPECT_THAT(change(3, "doubtful"), HasSubstr(kWarning));
  cluster().boot(2);
  settle();
  EXPECT_TRUE(has(1, "acknowledged") && has(3, "acknowledged"));
  EXPECT_THAT(change(1, "later"), Not(HasSubstr(kWarning)));
  EXPECT_THAT(notices(1), IsEmpty());
}

TEST(SafePlan, NothingStartsOnAPromotedInstanceThatIsBeingDemoted) {
  auto document = test::Cib{
      .epoch = 1,
      .quorate = true,
      .properties = {{"stonith-enabled", "false"}},
      .nodes = test::nodes(1),
      .resources = {monitored("A"),
                    test::clone("DB-clone", monitored("DB")).meta({{"promotable", "true"}})},
      .constraints = {test::order("after", "DB-clone", "A", "promote", "start")},
      .status = {test::node_state(
          1)}}.document();
  cib::set_transient_attribute(document, "node1", "master-DB", "10");
  const model::AgentName agent{"ocf", "heartbeat", "Dummy"};
  for (const auto& [resource, task] : {std::pair("A", "stop"), std::pair("DB", "promote")}) {
    cib::OperationRecord record;
    record.node = "node1";
    record.resource = resource;
    record.agent = agent;
    record.operation = task;
    record.rc = 0;
    record.call_id = 1;
    record.transition_key = "1:1:0:" + std::string(36, '0');
    cib::record_operation(document, record);
  }
  const auto ready = [&](const controller::InFlight& in_flight) {
    auto plan = controller::make_plan(controller::real_planner(), document, in_flight, {}, {}, {});
    std::vector<std::string> names;
    plan->take_ready(controller::Room(9, 9, in_flight), [&](const model::GraphAction& action) {
      return names.emplace_back(controller::describe(action));
    });
    return names;
  };
  controller::OrderedAction demote;
  demote.key = "k";
  demote.node = "node1";
  demote.resource = "DB";
  demote.task = "demote";
  demote.agent = agent;
  EXPECT_THAT(ready({}), Contains("start A on node1"));
  EXPECT_THAT(ready({{"k", demote}}), Not(Contains("start A on node1")));
}

TEST_F(Safety, TheHistoryOfAnOfflineNodeIsNotErased) {
  make({.nodes = 3});
  const test::Element maintenance =
      test::nvset("instance_attributes", "n1", {{"maintenance", "true", "maintenance"}});
  await(cluster().change(
      2, {{.path = "/cib/configuration/nodes/node[@uname='node1']", .xml = maintenance.xml()}}));
  cluster().stop_daemon(1);
  settle();
  cluster().partition({{1}, {2, 3}});
  settle();
  await(cluster().change(
      2, {{.kind = cib::Edit::Kind::remove_all, .path = "/cib/status//lrm_resource[@id='A']"}}));
  settle();
  EXPECT_EQ(active(), Ids{1});
}

TEST_F(Safety, ANewNodeIsNotFenced) {
  make({.nodes = 3, .resources = {device("ipmi4", {{"pcmk_host_list", "node4"}})}});
  cluster().add_host();
  settle();
  EXPECT_THAT(history(1), IsEmpty());
  EXPECT_EQ(first_blocked(1), "");
  cluster().boot(4);
  settle();
  cluster().crash(4);
  until([this] { return fenced(4) == 1; });
}

TEST_F(Safety, TheLevelRisesWhenTheLastOldNodeIsLost) {
  install(staying_off(2));
  cluster().install(2, 0);
  cluster().boot_all();
  settle();
  EXPECT_EQ(cluster().controller(1).info().level, 0);
  lose_node2();
  EXPECT_EQ(cluster().controller(1).info().level, controller::kLevel);
  EXPECT_TRUE(history(1).at(0).succeeded);
}

TEST_F(Safety, FencingIsRetriedUntilTheDeviceAnswers) {
  make({.delay = ""});
  break_device(1, {.fail_percent = 100});
  cluster().crash(1);
  pass(Duration{600'000});
  EXPECT_LT(history(2).size(), 30U);
  break_device(1, {});
  EXPECT_TRUE(cluster().run_until([this] { return active() == Ids{2}; }, Duration{62'000}));
}

TEST_F(Safety, AFenceWatchdogResourceFencesNoNodeWithoutAWatchdog) {
  make({.options = {{"stonith-watchdog-timeout", "60s"}},
        .resources = {test::primitive("watchdog", "stonith:fence_watchdog")
                          .params({{"pcmk_host_list", "node1 node2", "pcmk_host_list"}}, "w")}});
  break_device(1, {.fail_percent = 100});
  break_device(2, {.fail_percent = 100});
  cluster().partition({{1}, {2}});
  pass(Duration{120'000});
  EXPECT_EQ(active(), Ids{1});
  EXPECT_TRUE(cluster().is_up(1));
}

TEST_F(Safety, ADeviceNamedWatchdogRunsItsAgent) {
  make({.resources = {device("watchdog", {{"pcmk_host_list", "node2"}})}});
  break_device(2, {.fail_percent = 100});
  lose_node2();
  EXPECT_EQ(cluster().runs("watchdog for node2", "reboot"), 1U);
}

TEST_F(Safety, AnOlderMemberKeepsRemoteNodesFromBeingStartedFencedOrAdded) {
  const test::Element box(
      "bundle", {{"id", "box"}},
      {test::Element("podman", {{"image", "i"}, {"replicas", "2"}}),
       test::Element("network", {{"ip-range-start", "10.0.0.1"}}), monitored("inner")});
  install({.resources = {test::primitive("far1", "ocf:pacemaker:remote"), box,
                         monitored("vm", {{"remote-node", "guest1", "remote-node"}}),
                         monitored("B"), device("xen", {{"pcmk_host_list", "far1"}})},
           .constraints = {test::order("o", "box", "B")}});
  cluster().install(2, controller::level_of(controller::Feature::fencing));
  cluster().boot_all();
  all_is_well();
  const std::uint64_t request =
      cluster().change(1, {{.path = "/cib/configuration/resources",
                            .xml = test::primitive("far2", "ocf:pacemaker:remote").xml()}});
  pass(Duration{60'000});
  EXPECT_THAT(cluster().reply(request)->error->context, HasSubstr("Upgrade node2"));
  for (const char* resource : {"far1", "guest1", "box-0", "box-podman-0", "box-ip-10.0.0.1"}) {
    EXPECT_EQ(cluster().runs(resource, "monitor") + cluster().runs(resource, "start"), 0U)
        << resource;
  }
  EXPECT_THAT(cluster().active_on("B"), IsEmpty());
  EXPECT_EQ(cluster().runs("vm", "start"), 1U);
  EXPECT_THAT(history(1), IsEmpty());
}

TEST_F(Safety, AHugeCloneMaxCreatesFewInstances) {
  make({.resources = {test::clone("xen-clone", monitored("xen"))
                          .meta({{"clone-max", "1000000000", "clone-max"}}, "c")}});
  EXPECT_EQ(cluster().active_on("xen"), (Ids{1, 2}));
}

TEST_F(Safety, RestartingDaemonsKeepsTransientAttributes) {
  make(
      {.nodes = 3,
       .resources = {monitored("B")},
       .constraints = {ping_rule("not_defined", {{"score", "-INFINITY"}}), prefers("B", "node3")}});
  cluster().set_attribute(2, {"pingd", "1"});
  await(cluster().change_attribute(1, "node3", {"pingd", "1"}));
  await(cluster().change_attribute(1, "node3", {"standby", "on"}));
  settle();
  ASSERT_EQ(cluster().active_on("B"), Ids{2});
  const std::size_t starts = cluster().runs("B", "start");
  const std::size_t stops = cluster().runs("B", "stop");
  for (const Ids& together : {Ids{2}, Ids{3}, Ids{1}, Ids{1, 2, 3}}) {
    for (const std::uint32_t id : together) {
      cluster().kill_daemon(id, Duration{500} * id);
    }
    pass(Duration{2'000});
    settle();
    EXPECT_EQ(cluster().runs("B", "start"), starts);
    EXPECT_EQ(cluster().runs("B", "stop"), stops);
  }
  cluster().crash(3);
  until([this] { return cluster().is_up(3) && cluster().settled(); });
  EXPECT_EQ(cib::transient_attribute(cluster().controller(1).cib(), "node3", "standby"),
            std::nullopt);
}

TEST_F(Safety, DampenedValuesOfAllNodesAreWrittenTogether) {
  make({.resources = {monitored("B")},
        .constraints = {prefers("B", "node1"),
                        ping_rule("defined", {{"score-attribute", "pingd"}})}});
  cluster().set_attribute(1, {"pingd", "2000"});
  cluster().set_attribute(2, {"pingd", "2000"});
  settle();
  const std::size_t stops = cluster().runs("B", "stop");
  cluster().set_attribute(1, {"pingd", "1000", Duration{10'000}});
  pass(Duration{5'000});
  cluster().set_attribute(2, {"pingd", "1000", Duration{10'000}});
  pass(Duration{11'000});
  EXPECT_EQ(cib::transient_attribute(cluster().controller(2).cib(), "node1", "pingd"), "1000");
  EXPECT_EQ(cluster().runs("B", "stop"), stops);
}

TEST_F(Safety, AFailureOnANodeWhoseClockIsBehindIsRecovered) {
  install({.resources = {monitored("B", {{"failure-timeout", "60s", "failure-timeout"}})},
           .constraints = {prefers("B", "node2")}});
  cluster().skew_clock(2, Duration{-120'000});
  cluster().boot_all();
  settle();
  cluster().tick();
  cluster().break_resource("B");
  pass(Duration{5'000});
  EXPECT_EQ(cluster().active_on("B"), Ids{2});
  EXPECT_THAT(notices(1), Contains(HasSubstr("the clock of node2 is 120 s behind")));
}

TEST_F(Safety, StatusIsMarkedStaleWhileCorosyncDeliversNothing) {
  make({.nodes = 3});
  cluster().tick();
  pass(Duration{10'000});
  EXPECT_FALSE(cluster().controller(1).info().stale);
  cluster().stall_order(true);
  cluster().tick();
  pass(Duration{10'000});
  EXPECT_TRUE(cluster().controller(1).info().stale);
  EXPECT_THAT(notices(1), Contains(HasSubstr("delivered no message")));
  cluster().stall_order(false);
  pass(Duration{100});
  EXPECT_FALSE(cluster().controller(1).info().stale);
}

TEST(Dispatch, AnActionForANodeThatIsNotAMemberIsNotDone) {
  SimulatedCluster alone({.nodes = 1,
                          .planner =
                              [](const cib::Document&, LocalTime) {
                                model::TransitionGraph graph;
                                graph.actions.resize(2);
                                for (model::GraphAction& action : graph.actions) {
                                  action.kind = model::ActionKind::resource;
                                  action.resource = "A";
                                  action.runnable = true;
                                }
                                graph.actions[0].id = 0;
                                graph.actions[0].task = "stop";
                                graph.actions[0].node = "elsewhere";
                                graph.actions[1].id = 1;
                                graph.actions[1].task = "start";
                                graph.actions[1].node = "node1";
                                graph.actions[1].inputs = {0};
                                return Result<model::TransitionGraph>(graph);
                              },
                          .cib = {}});
  alone.boot_all();
  alone.run_for(Duration{2'000});
  EXPECT_EQ(alone.runs("A", "start"), 0U);
}

}  // namespace
}  // namespace mainstay::simulation
