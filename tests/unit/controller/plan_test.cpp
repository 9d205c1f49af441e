// SPDX-License-Identifier: Apache-2.0
// Transitions that the real scheduler computes from a replica while actions or probes are pending.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/history.h"
#include "core/cib/node_state.h"
#include "core/controller/replica/replica.h"
#include "core/controller/transition/dispatched.h"
#include "core/controller/transition/scheduler.h"
#include "core/controller/transition/transitions.h"
#include "core/model/operation_codes.h"
#include "core/planner/planner.h"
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
    former_.after_change(before, replica_.document(), replica_.in_flight(), {});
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

  /// Aborts the transitions, computes another, and returns the actions that begin.
  Texts plan() {
    transitions_.abort();
    return plan_idle_sets();
  }
  Texts plan_idle_sets() {
    planner::Situation situation{.unfinished =
                                     transitions_.hand_over(replica_.in_flight(), {}, former_)};
    for (const auto& [id, member] : replica_.nodes().lost()) {
      situation.without_executor.insert(member.name);
    }
    const auto schedule = [](const cib::Document& input) { return real_scheduler()(input, {}); };
    const cib::Document& document = replica_.document();
    transitions_.add(
        {planner::make_plan(*schedule(document), document, situation, schedule), ++plans_, "dc"});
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
    if (!is_expected(result)) {
      return plan();
    }
    transitions_.finish(result.action.key, true);
    return transitions_.newest()->needs_next_plan() ? plan_idle_sets() : dispatch();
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
    ActionBudget budget(99, 99, {});
    for (Transition& transition : transitions_) {
      for (const auto& [action, key] : transition.take_ready(budget)) {
        begun.push_back(describe(*action));
        actions.actions.push_back(as_dispatched(*action, key));
      }
    }
    replica_.apply(actions, {});
    return begun;
  }
  int run(const DispatchedAction& action) {
    int& state =
        states_.try_emplace(action.resource + action.node, model::kOcfNotRunning).first->second;
    if (changes_state(action.task)) {
      state = action.task == Task::stop      ? model::kOcfNotRunning
              : action.task == Task::promote ? model::kOcfRunningPromoted
                                             : model::kOcfOk;
    }
    return is_probe(action) ? state : model::kOcfOk;
  }

  Transitions transitions_;
  std::uint64_t plans_ = 0;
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

TEST_F(Planning, AResourceWaitsForTheActionOfASibling) {
  start({test::primitive("Fs"), database("1"), test::primitive("Web")},
        {test::order("a", "Fs", "Db"), test::order("b", "Fs", "Web"), on("Db", "node1"),
         on("Web", "node2")});
  cib_.resources[1] = database("2");
  configure();
  ASSERT_THAT(plan(), ElementsAre("stop Db on node1"));
  cib_.resources = {test::primitive("Fs"), database("3"),
                    test::primitive("Web").meta({{"target-role", "Stopped"}})};
  configure();
  EXPECT_THAT(plan(), IsEmpty());
  EXPECT_THAT(complete("stop Db on node1"), Contains("stop Web on node2"));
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

TEST_F(Planning, NothingStartsOnAPromotedInstanceThatIsBeingDemoted) {
  start({promotable(), test::primitive("Web").meta({{"target-role", "Stopped"}})},
        {test::order("after", "Db-clone", "Web", "promote", "start")});
  set("node1", "master-Db", "100");
  settle();
  set("node1", "master-Db", "-INFINITY");
  ASSERT_THAT(plan(), ElementsAre("demote Db on node1"));
  set("node1", "master-Db", "100");
  cib_.resources[1] = test::primitive("Web");
  configure();
  EXPECT_THAT(plan(), IsEmpty());
  EXPECT_THAT(complete("demote Db on node1"), ElementsAre("promote Db on node1"));
}

TEST_F(Planning, ThePlanForAnIdleSetLeavesTheOtherTransitionsAlone) {
  start({test::group("G", {test::primitive("Fs"), test::primitive("Web")}), database("1")},
        {on("G", "node1"), on("Db", "node1")});
  cib_.resources[1] = database("2");
  configure();
  ASSERT_THAT(plan(), ElementsAre("stop Db on node1"));
  set("node1", "standby", "on");
  ASSERT_THAT(plan(), ElementsAre("stop Web on node1"));
  EXPECT_THAT(complete("stop Db on node1"), ElementsAre("start Db on node2"));
  EXPECT_THAT(complete("stop Web on node1"), ElementsAre("stop Fs on node1"));
}

}  // namespace
}  // namespace mainstay::controller
