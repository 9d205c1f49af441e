// SPDX-License-Identifier: Apache-2.0
// Transitions that the real scheduler computes from a replica while actions or probes are pending.
#include "core/controller/transition/plan.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/history.h"
#include "core/cib/node_state.h"
#include "core/controller/replica/replica.h"
#include "core/model/operation_codes.h"
#include "tests/support/cib_builder.h"

namespace mainstay::controller {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::UnorderedElementsAre;
using Texts = std::vector<std::string>;

/// Plays the DC and both nodes. An action ends only when the test completes it.
class Planning : public ::testing::Test {
 protected:
  void start(test::Elements resources, test::Elements constraints, test::NvPairs properties = {}) {
    properties.push_back({"stonith-enabled", "false"});
    cib_ = {.epoch = 1,
            .properties = std::move(properties),
            .nodes = test::nodes(2),
            .resources = std::move(resources),
            .constraints = std::move(constraints)};
    replica_ = Replica(cib_.document());
    replica_.admit({{1, {"node1", "s"}}, {2, {"node2", "s"}}}, {1, 2}, kLevel, {});
    publish_facts();
    settle();
  }
  void publish_facts() {
    const std::vector<model::Node> nodes{{1, "node1"}, {2, "node2"}};
    ASSERT_TRUE(replica_.apply(QuorumInfo{1, true, nodes, nodes}, {}));
  }
  /// Applies the changes that the test has made to `cib_`.
  void configure() {
    cib_.epoch = static_cast<int>(replica_.document().version().epoch) + 1;
    const auto before = FormerRelations::before_change(replica_.document(), replica_.in_flight());
    ASSERT_TRUE(replica_.apply(SwapCib{.xml = cib_.xml(), .origin = {}}, {}));
    former_.after_change(before, replica_.document(), replica_.in_flight());
  }
  void set(const std::string& node, const std::string& name, const std::string& value) {
    replica_.apply(NodeAttribute{node, name, value});
  }
  void refresh(const std::string& resource) {
    const cib::Edit erase{.kind = cib::Edit::Kind::remove_all,
                          .path = "/cib/status//lrm_resource[@id='" + resource + "']"};
    ASSERT_TRUE(replica_.apply(EditCib{.change = {erase}, .origin = {}}, {}));
  }
  void rejoin_node2(const Texts& started = {}) {
    replica_.depart({2});
    replica_.admit({{2, {"node2", "later"}}}, {1, 2}, kLevel, {}, {}, {{2, started}});
    publish_facts();
  }

  /// Computes a transition, and returns the actions that begin.
  Texts plan() {
    std::set<std::string> lost;
    for (const auto& [id, member] : replica_.nodes().lost()) {
      lost.insert(member.name);
    }
    transition_ = *make_plan(real_planner(), replica_.document(), replica_.in_flight(), lost, {},
                             {}, former_);
    return dispatch();
  }
  /// Ends one action, and returns the actions that begin then.
  Texts complete(const std::string& text) {
    const auto found = std::ranges::find_if(
        replica_.in_flight(), [&](const auto& entry) { return describe(entry.second) == text; });
    if (found == replica_.in_flight().end()) {
      return {"not in flight: " + text};
    }
    OperationResult result;
    result.action = found->second;
    result.call_id = ++calls_;
    result.rc = run(result.action);
    replica_.apply(result, {});
    return transition_.finish(result) ? dispatch() : plan();
  }
  /// Returns all actions that change a state until the cluster is idle.
  Texts settle() {
    Texts changes;
    for (plan(); !replica_.in_flight().empty();) {
      const DispatchedAction action = replica_.in_flight().begin()->second;
      if (changes_state(action.task)) {
        changes.push_back(describe(action));
      }
      complete(describe(action));
    }
    return changes;
  }

  test::Cib cib_;
  Replica replica_{cib::Document()};

 private:
  Texts dispatch() {
    Texts begun;
    RunActions actions;
    const auto name = [this](const model::GraphAction& action) {
      return formatted("{}:1:{}:dc", ++calls_, action.expected_rc);
    };
    for (const auto& [action, key] : transition_.take_ready(ActionBudget(99, 99, {}), name)) {
      begun.push_back(describe(*action));
      actions.actions.push_back({.key = key,
                                 .node = action->node,
                                 .resource = action->resource,
                                 .task = action->task,
                                 .agent = action->agent,
                                 .on_fail = {},
                                 .parameters = action->parameters,
                                 .meta = action->meta});
    }
    replica_.apply(actions, {});
    return begun;
  }
  int run(const DispatchedAction& action) {
    int& state =
        states_.try_emplace(action.resource + action.node, model::kOcfNotRunning).first->second;
    if (changes_state(action.task)) {
      state = action.task == "stop"      ? model::kOcfNotRunning
              : action.task == "promote" ? model::kOcfRunningPromoted
                                         : model::kOcfOk;
    }
    return is_probe(action) ? state : model::kOcfOk;
  }

  Transition transition_;
  FormerRelations former_;
  std::map<std::string, int> states_;  ///< the result of a probe, by resource and node
  int calls_ = 0;
};

test::Element on(const std::string& resource, const std::string& node, const char* score = "50") {
  return test::location(resource + "-" + node, resource, node, score);
}

test::Element database(const std::string& size, const test::NvPairs& meta = {}) {
  return test::primitive("Db").params({{"size", size}}).meta(meta);
}

test::Element promotable(const test::NvPairs& more = {}) {
  test::NvPairs meta = more;
  meta.push_back({"promotable", "true"});
  return test::clone("Db-clone", database("1")).meta(meta);
}

class EditDuringStop : public Planning, public ::testing::WithParamInterface<test::Elements> {};

TEST_P(EditDuringStop, KeepsTheOrderAndDelaysNothingElse) {
  start({test::group("G", {test::primitive("Fs"), database("1")})}, {on("Fs", "node1")});
  set("node1", "standby", "on");
  ASSERT_THAT(plan(), ElementsAre("stop Db on node1"));
  cib_.resources = GetParam();
  cib_.resources.push_back(test::primitive("Other", "ocf:test:Other"));
  configure();
  Texts begun = plan();
  EXPECT_THAT(begun, Not(Contains("stop Fs on node1")));
  EXPECT_THAT(begun, Not(Contains("probe Renamed on node1")));
  complete("probe Other on node1");
  EXPECT_THAT(complete("probe Other on node2"), ElementsAre("start Other on node2"));
  complete("stop Db on node1");
  EXPECT_THAT(settle(), Contains("stop Fs on node1"));
}

INSTANTIATE_TEST_SUITE_P(
    Edits, EditDuringStop,
    ::testing::Values(test::Elements{test::group("G", {test::primitive("Fs"), database("2")})},
                      test::Elements{test::group("G", {test::primitive("Fs"),
                                                       database("1", {{"is-managed", "false"}})})},
                      test::Elements{test::group("G", {test::primitive("Fs")})},
                      test::Elements{test::group("G", {database("1"), test::primitive("Fs")})},
                      test::Elements{
                          test::group("G", {test::primitive("Fs"),
                                            test::primitive("Renamed").params({{"size", "1"}})})},
                      test::Elements{test::primitive("Fs"), database("1")}));

TEST_F(Planning, AResourceDoesNotWaitForASiblingsAction) {
  start({test::primitive("Fs"), database("1"), test::primitive("Web")},
        {test::order("a", "Fs", "Db"), test::order("b", "Fs", "Web"), on("Db", "node1"),
         on("Web", "node2")});
  cib_.resources[1] = database("2");
  configure();
  ASSERT_THAT(plan(), ElementsAre("stop Db on node1"));
  cib_.resources = {test::primitive("Fs"), database("3"),
                    test::primitive("Web").meta({{"target-role", "Stopped"}})};
  configure();
  EXPECT_THAT(plan(), ElementsAre("stop Web on node2"));
}

TEST_F(Planning, AnOptionalOrderHoldsWhileTheDemotionRuns) {
  start({promotable(), test::primitive("Ip")},
        {test::colocation("with", "Ip", "Db-clone").with({{"with-rsc-role", "Promoted"}}),
         test::order("after", "Db-clone", "Ip", "demote", "stop")
             .with({{"score", "0"}, {"symmetrical", "false"}})});
  set("node1", "master-Db", "100");
  ASSERT_THAT(settle(), Contains("start Ip on node1"));
  set("node2", "master-Db", "1000");
  ASSERT_THAT(plan(), ElementsAre("demote Db on node1"));
  set("node1", "master-Db", "5");
  EXPECT_THAT(plan(), IsEmpty());
  EXPECT_THAT(complete("demote Db on node1"), Contains("stop Ip on node1"));
}

class Discovery : public Planning, public ::testing::WithParamInterface<bool> {
 protected:
  void SetUp() override {
    const test::Element never =
        on("Db", "node2", "10").with({{"resource-discovery", GetParam() ? "never" : ""}});
    start({database("1", {{"resource-stickiness", "1000"}})}, {never},
          {{"enable-startup-probes", GetParam() ? "true" : "false"}});
    cib_.constraints.push_back(on("Db", "node1"));
    configure();
  }
};
INSTANTIATE_TEST_SUITE_P(Options, Discovery, ::testing::Bool());

TEST_P(Discovery, AJoinForgetsNoResource) {
  rejoin_node2();
  EXPECT_THAT(plan(), ElementsAre("probe Db on node2"));
  EXPECT_THAT(settle(), IsEmpty());
}

TEST_P(Discovery, ANewClusterLearnsWhatItsNodesHaveStarted) {
  replica_ = Replica(cib_.document());
  replica_.admit({{1, {"node1", "s"}}}, {1}, kLevel, {});
  rejoin_node2({"Db"});
  EXPECT_THAT(settle(), IsEmpty());
}

TEST_P(Discovery, ARefreshForgetsNoResource) {
  refresh("Db");
  EXPECT_THAT(plan(), Contains("probe Db on node2"));
  EXPECT_THAT(settle(), IsEmpty());
}

TEST_P(Discovery, AnUnfinishedStopIsNoProof) {
  set("node2", "standby", "on");
  ASSERT_THAT(plan(), ElementsAre("stop Db on node2"));
  replica_.depart({2});
  publish_facts();
  EXPECT_THAT(plan(), IsEmpty());
}

TEST_F(Planning, AnUnrecordedPromotionOutlivesItsDaemon) {
  start({test::clone("Db-clone", database("1").op("promote", "0s", {{"record-pending", "false"}}))
             .meta({{"promotable", "true"}})},
        {});
  set("node2", "master-Db", "100");
  ASSERT_THAT(plan(), ElementsAre("promote Db on node2"));
  set("node1", "master-Db", "1000");
  replica_.depart({2});
  publish_facts();
  EXPECT_THAT(plan(), IsEmpty());
}

TEST_F(Planning, ADependentWaitsForTheProbeOfAnUnmanagedResource) {
  start({database("1"), test::primitive("Web")},
        {test::order("after", "Db", "Web"), test::colocation("with", "Web", "Db")});
  cib_.resources[0] = database("1", {{"maintenance", "true"}});
  configure();
  refresh("Db");
  EXPECT_THAT(plan(), UnorderedElementsAre("probe Db on node1", "probe Db on node2"));
  for (const auto& [key, probe] : replica_.in_flight()) {
    EXPECT_EQ(probe.meta.contains(model::kAdoptsParameters), probe.node == "node1");
  }
  EXPECT_THAT(settle(), IsEmpty());
}

TEST_F(Planning, ADependentWaitsForTheFirstProbeOfANewResource) {
  start({test::primitive("Web")}, {});
  cib_.resources.push_back(database("1", {{"is-managed", "false"}}));
  cib_.constraints = {test::colocation("with", "Web", "Db")};
  configure();
  EXPECT_THAT(plan(), UnorderedElementsAre("probe Db on node1", "probe Db on node2"));
  EXPECT_THAT(settle(), ElementsAre("stop Web on node1"));
}

TEST_F(Planning, ARefreshDoesNotRebalanceOtherResources) {
  start({test::primitive("A"), test::primitive("B"), test::primitive("C")}, {});
  for (const char* resource : {"A", "B", "C"}) {
    refresh(resource);
    EXPECT_THAT(settle(), IsEmpty()) << resource;
  }
}

TEST_F(Planning, ASlowProbeDelaysNoStartOfAnUnrelatedResource) {
  start({database("1", {{"resource-stickiness", "1"}})}, {});
  cib_.resources = {database("1", {{"maintenance", "true"}}), test::primitive("New")};
  configure();
  refresh("Db");
  plan();
  complete("probe New on node1");
  EXPECT_THAT(complete("probe New on node2"), ElementsAre(::testing::StartsWith("start New")));
}

TEST_F(Planning, AnAbsentNodeDelaysNoNewResource) {
  start({database("1")}, {on("Db", "node2")});
  cib_.nodes[1] = test::node(2).params({{"maintenance", "true"}});
  cib_.resources.push_back(test::primitive("New"));
  configure();
  replica_.depart({2});
  publish_facts();
  EXPECT_THAT(settle(), IsEmpty());
  replica_.apply(GiveUp{.node = 2, .is_tolerated = true});
  EXPECT_THAT(settle(), ElementsAre("start New on node1"));
  cib_.nodes[1] = test::node(2);
  configure();
  EXPECT_THAT(cib::absent_nodes(replica_.document()), IsEmpty());
}

TEST_F(Planning, AnUnwantedPromotionRestartsNoDependent) {
  start({promotable({{"interleave", "true"}}), test::primitive("Web")},
        {test::order("after", "Db-clone", "Web"), test::colocation("with", "Web", "Db-clone"),
         on("Web", "node1")});
  set("node1", "master-Db", "100");
  ASSERT_THAT(plan(), ElementsAre("promote Db on node1"));
  set("node2", "master-Db", "1000");
  EXPECT_THAT(plan(), IsEmpty());
  EXPECT_THAT(settle(),
              ElementsAre("promote Db on node1", "demote Db on node1", "promote Db on node2"));
}

TEST(SafePlan, NothingStartsOnAPromotedInstanceThatIsBeingDemoted) {
  auto document = test::Cib{
      .epoch = 1,
      .quorate = true,
      .properties = {{"stonith-enabled", "false"}},
      .nodes = test::nodes(1),
      .resources = {test::primitive("A"),
                    test::clone("DB-clone", test::primitive("DB")).meta({{"promotable", "true"}})},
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
  const auto ready = [&](const InFlight& in_flight) {
    auto plan = make_plan(real_planner(), document, in_flight, {}, {}, {});
    Texts names;
    plan->take_ready(ActionBudget(9, 9, in_flight), [&](const model::GraphAction& action) {
      return names.emplace_back(describe(action));
    });
    return names;
  };
  DispatchedAction demote;
  demote.key = "k";
  demote.node = "node1";
  demote.resource = "DB";
  demote.task = "demote";
  demote.agent = agent;
  EXPECT_THAT(ready({}), Contains("start A on node1"));
  EXPECT_THAT(ready({{"k", demote}}), Not(Contains("start A on node1")));
}

/// The transition of a scheduler that always returns these actions.
Transition transition_of(std::vector<model::GraphAction> actions, const InFlight& in_flight = {}) {
  model::TransitionGraph graph;
  graph.actions = std::move(actions);
  const Planner planner = [&](const cib::Document&, LocalTime) { return graph; };
  return *make_plan(planner, test::Cib{}.document(), in_flight, {}, {}, {});
}

model::GraphAction planned(int id, const char* task, const char* resource, const char* node) {
  model::GraphAction action;
  action.id = id;
  action.task = task;
  action.resource = resource;
  action.node = node;
  action.agent = {"ocf", "heartbeat", "Dummy"};
  return action;
}

DispatchedAction pending(const char* task, const char* resource, const char* node) {
  DispatchedAction action;
  action.key = "pending";
  action.task = task;
  action.resource = resource;
  action.node = node;
  action.agent = {"ocf", "heartbeat", "Dummy"};
  return action;
}

Texts ready_tasks(Transition& transition) {
  Texts tasks;
  transition.take_ready(ActionBudget(9, 9, {}), [&](const model::GraphAction& action) {
    return tasks.emplace_back(action.task + " " + action.resource);
  });
  return tasks;
}

TEST(Plan, DoesNotRepeatAMonitorInARestartedGuestThatTheResourceHasLeft) {
  model::GraphAction connect = planned(2, "start", "guest", "node1");
  connect.agent = {"ocf", "pacemaker", "remote"};
  connect.meta["container"] = "machine";
  model::GraphAction monitor = planned(3, "monitor", "A", "guest");
  monitor.interval = Duration{10'000};

  Transition restart = transition_of({planned(1, "start", "machine", "node1"), connect, monitor});
  EXPECT_THAT(ready_tasks(restart), UnorderedElementsAre("start machine", "start guest"));
  Transition reconnect = transition_of({connect, monitor});
  EXPECT_THAT(ready_tasks(reconnect), UnorderedElementsAre("start guest", "monitor A"));
}

TEST(Plan, IsComputedAgainAfterTheDemotionThatHeldAnotherOfTheSameInstance) {
  OperationResult result;
  result.action = pending("demote", "DB:0", "node1");
  EXPECT_TRUE(
      transition_of({planned(1, "demote", "DB:0", "node1")}, {{result.action.key, result.action}})
          .finish(result));

  Transition transition =
      transition_of({planned(1, "demote", "DB:0", "node1"), planned(2, "demote", "DB:0", "node2")},
                    {{result.action.key, result.action}});
  EXPECT_THAT(ready_tasks(transition), IsEmpty());
  EXPECT_FALSE(transition.finish(result));
}

TEST(Plan, AssumesThatAResourceWasNotOnTheTargetOfItsLiveMigration) {
  const test::Cib cib{.nodes = test::nodes(2), .resources = {test::primitive("A")}};
  Replica replica(cib.document());
  replica.admit({{1, {"node1", "s"}}, {2, {"node2", "s"}}}, {1, 2}, kLevel, {});
  const std::vector<model::Node> nodes{{1, "node1"}, {2, "node2"}};
  ASSERT_TRUE(replica.apply(QuorumInfo{1, true, nodes, nodes}, {}));
  std::string exit_code;
  std::string digest;
  const Planner planner = [&](const cib::Document& input, LocalTime) {
    const pugi::xml_node probe =
        input.root()
            .select_node("//node_state[@uname='node2']//lrm_rsc_op[@operation='monitor']")
            .node();
    exit_code = probe.attribute("rc-code").value();
    digest = probe.attribute("op-digest").value();
    return model::TransitionGraph{};
  };
  DispatchedAction arrival = pending("migrate_from", "A", "node2");
  ASSERT_TRUE(make_plan(planner, replica.document(), {{arrival.key, arrival}}, {}, {}, {}));
  EXPECT_EQ(exit_code, std::to_string(model::kOcfNotRunning));

  // With the digest of other parameters, the scheduler would restart the resource.
  const std::string without_parameters = digest;
  arrival.parameters = {{"size", "1"}};
  ASSERT_TRUE(make_plan(planner, replica.document(), {{arrival.key, arrival}}, {}, {}, {}));
  EXPECT_NE(digest, without_parameters);
}

}  // namespace
}  // namespace mainstay::controller
