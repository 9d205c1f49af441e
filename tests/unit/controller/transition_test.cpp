// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/transition.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mainstay::controller {
namespace {

using model::ActionKind;
using model::GraphAction;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

GraphAction graph_action(int id, const std::string& task, const std::string& resource,
                         std::vector<int> inputs = {}) {
  GraphAction action;
  action.id = id;
  action.task = task;
  action.resource = resource;
  action.node = "node1";
  action.inputs = std::move(inputs);
  return action;
}

DispatchedAction running(const std::string& task, const std::string& resource) {
  DispatchedAction action;
  action.key = "old " + task + " " + resource;
  action.task = task;
  action.resource = resource;
  action.node = "node1";
  return action;
}

std::vector<std::string> take(Transition& transition,
                              ActionBudget budget = ActionBudget(100, 100, {})) {
  std::vector<std::string> names;
  for (const auto& dispatch :
       transition.take_ready(std::move(budget),
                             [](const GraphAction& action) { return std::to_string(action.id); })) {
    names.push_back(describe(*dispatch.action));
  }
  return names;
}

TEST(Transition, LimitsTheLiveMigrationsOfSourceAndTarget) {
  const auto migration = [](int id, const char* resource, const char* source, const char* target) {
    GraphAction action = graph_action(id, "migrate_to", resource);
    action.node = source;
    action.meta = {{"migrate_source", source}, {"migrate_target", target}};
    return action;
  };
  Transition transition(
      {.actions = {migration(1, "A", "node1", "node2"), migration(2, "B", "node1", "node3"),
                   migration(3, "C", "node3", "node2"), migration(4, "D", "node3", "node4"),
                   graph_action(5, "start", "E")},
       .decisions = {},
       .warnings = {},
       .recheck_at = {}},
      {});
  EXPECT_THAT(take(transition, ActionBudget(100, 100, {}, 1)),
              ElementsAre("migrate_to A on node1", "migrate_to D on node3", "start E on node1"));
  DispatchedAction arriving = running("migrate_from", "A");
  arriving.meta = {{"migrate_source", "node1"}, {"migrate_target", "node2"}};
  EXPECT_THAT(take(transition, ActionBudget(100, 100, {{"k", arriving}}, 1)), IsEmpty());
  EXPECT_THAT(take(transition, ActionBudget(100, 100, {}, 1)),
              ElementsAre("migrate_to B on node1"));
}

TEST(Transition, RunsFewerActionsOnARestrictedNode) {
  GraphAction elsewhere = graph_action(4, "start", "D");
  elsewhere.node = "node2";
  Transition transition({.actions = {graph_action(1, "start", "A"), graph_action(2, "start", "B"),
                                     graph_action(3, "start", "C"), elsewhere},
                         .decisions = {},
                         .warnings = {},
                         .recheck_at = {}},
                        {});
  ActionBudget budget(100, 100, {{"k", running("stop", "E")}});
  budget.restrict("node1", 2);
  EXPECT_THAT(take(transition, budget), ElementsAre("start A on node1", "start D on node2"));
}

TEST(Transition, HandsOutWhatIsReadyAndOnlyThat) {
  Transition transition(
      {.actions = {graph_action(1, "start", "A"), graph_action(2, "start", "B", {1}),
                   graph_action(3, "start", "C")},
       .decisions = {},
       .warnings = {},
       .recheck_at = {}},
      {});
  EXPECT_THAT(take(transition), ElementsAre("start A on node1", "start C on node1"));
  EXPECT_THAT(take(transition), IsEmpty());
  transition.finish("1", true);
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
  transition.finish("2", true);
  EXPECT_FALSE(transition.ended());
  transition.finish("3", true);
  EXPECT_TRUE(transition.ended());
}

TEST(Transition, CanHandOutAllButStartsAndPromotions) {
  Transition transition({.actions = {graph_action(1, "start", "A"), graph_action(2, "promote", "B"),
                                     graph_action(3, "stop", "C")},
                         .decisions = {},
                         .warnings = {},
                         .recheck_at = {}},
                        {});
  const auto taken = transition.take_ready(
      ActionBudget(9, 9, {}), [](const GraphAction& action) { return action.resource; },
      Transition::Only::no_starts);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_EQ(taken[0].key, "C");
}

TEST(Transition, AGuestCountsAsFencedOnlyAfterTheProbes) {
  GraphAction fencing = graph_action(2, "stonith", "");
  fencing.kind = ActionKind::pseudo;
  fencing.node = "guest";
  fencing.meta["stonith_action"] = "off";
  Transition transition(
      {.actions = {graph_action(1, "monitor", "VM"), fencing, graph_action(3, "start", "A", {2})},
       .decisions = {},
       .warnings = {},
       .recheck_at = {}},
      {});
  EXPECT_THAT(take(transition), ElementsAre(HasSubstr("VM")));
  transition.finish("1", true);
  EXPECT_THAT(take(transition), ElementsAre("start A on node1"));
}

TEST(Transition, AFailureHoldsBackWhatWaitsForIt) {
  Transition transition(
      {.actions = {graph_action(1, "start", "A"), graph_action(2, "start", "B", {1})},
       .decisions = {},
       .warnings = {},
       .recheck_at = {}},
      {});
  take(transition);
  transition.finish("1", false);
  EXPECT_THAT(take(transition), IsEmpty());
  EXPECT_TRUE(transition.ended());
}

TEST(Transition, NamesTheActionsThatALoopBlocks) {
  Transition transition(
      {.actions = {graph_action(1, "stop", "A", {2}), graph_action(2, "stop", "B", {1}),
                   graph_action(3, "start", "B", {2}), graph_action(4, "start", "C")},
       .decisions = {},
       .warnings = {},
       .recheck_at = {}},
      {});
  EXPECT_THAT(take(transition), ElementsAre("start C on node1"));
  EXPECT_THAT(transition.blocked(),
              ElementsAre("the order of some actions forms a loop; this blocks: stop A on node1, "
                          "stop B on node1, start B on node1"));
}

TEST(Transition, PseudoActionsCompleteByThemselves) {
  GraphAction barrier = graph_action(2, "all_stopped", "", {1});
  barrier.kind = ActionKind::pseudo;
  Transition transition(
      {.actions = {graph_action(1, "stop", "A"), barrier, graph_action(3, "start", "B", {2})},
       .decisions = {},
       .warnings = {},
       .recheck_at = {}},
      {});
  take(transition);
  transition.finish("1", true);
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
}

TEST(Transition, WhatIsInFlightAndWantedIsAdopted) {
  const InFlight in_flight{{"k", running("start", "A")}};
  Transition transition(
      {.actions = {graph_action(1, "start", "A"), graph_action(2, "start", "B", {1})},
       .decisions = {},
       .warnings = {},
       .recheck_at = {}},
      in_flight);
  EXPECT_THAT(take(transition), IsEmpty());
  ASSERT_NE(transition.action_of("k"), nullptr);
  transition.finish("k", true);
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
}

TEST(Transition, WhatRunsAlreadyIsNotAnnouncedAgain) {
  GraphAction notice = graph_action(1, "notify", "DB:1");
  notice.meta = {{"notify_type", "pre"}, {"notify_operation", "promote"}};
  const std::vector<GraphAction> actions{notice, graph_action(2, "promote", "DB:0", {1}),
                                         graph_action(3, "start", "B", {2})};
  const model::TransitionGraph graph{
      .actions = actions, .decisions = {}, .warnings = {}, .recheck_at = {}};
  Transition begun(graph, {{"k", running("promote", "DB:0")}});
  EXPECT_THAT(take(begun), IsEmpty());
  begun.finish("k", true);
  EXPECT_THAT(take(begun), ElementsAre("start B on node1"));
  Transition fresh(graph, {});
  EXPECT_THAT(take(fresh), ElementsAre("notify DB:1 on node1"));
}

TEST(Transition, WhatIsInFlightAndUnwantedHoldsItsResourceOnly) {
  const InFlight in_flight{{"k", running("start", "A")}};
  Transition transition({.actions = {graph_action(1, "stop", "A"), graph_action(2, "start", "B")},
                         .decisions = {},
                         .warnings = {},
                         .recheck_at = {}},
                        in_flight);
  EXPECT_THAT(transition.unwanted(), ElementsAre("k"));
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
}

TEST(Transition, AnUnwantedDemotionHoldsThePromotionOfOtherInstances) {
  Transition transition({.actions = {graph_action(1, "promote", "DB:1")},
                         .decisions = {},
                         .warnings = {},
                         .recheck_at = {}},
                        {{"k", running("demote", "DB:0")}});
  EXPECT_THAT(take(transition), IsEmpty());
}

TEST(Transition, AStartInFlightIsNotTheOneAfterAStop) {
  const InFlight in_flight{{"k", running("start", "A")}};
  Transition transition(
      {.actions = {graph_action(1, "stop", "A"), graph_action(2, "start", "A", {1}),
                   graph_action(3, "monitor", "A", {2})},
       .decisions = {},
       .warnings = {},
       .recheck_at = {}},
      in_flight);
  EXPECT_EQ(transition.action_of("k"), nullptr);
  transition.finish("k", true);
  EXPECT_THAT(take(transition), IsEmpty()) << "the next plan knows that it runs";
}

TEST(Transition, OtherParametersAreOtherWork) {
  DispatchedAction start = running("start", "A");
  start.parameters = {{"ip", "10.0.0.1"}};
  Transition transition({.actions = {graph_action(1, "start", "A")},
                         .decisions = {},
                         .warnings = {},
                         .recheck_at = {}},
                        {{"k", start}});
  EXPECT_THAT(transition.unwanted(), ElementsAre("k"));
}

TEST(Transition, AFenceIsSaidToBlockWhatWaitsForIt) {
  GraphAction fence = graph_action(1, "stonith", "");
  fence.kind = ActionKind::fence;
  fence.node = "node2";
  fence.reason = {model::Reason::Kind::node_left};
  Transition transition({.actions = {fence, graph_action(2, "start", "VIP", {1})},
                         .decisions = {},
                         .warnings = {},
                         .recheck_at = {}},
                        {});
  EXPECT_THAT(take(transition), IsEmpty());
  EXPECT_TRUE(transition.ended());
  ASSERT_EQ(transition.blocked().size(), 1U);
  EXPECT_THAT(transition.blocked().front(), HasSubstr("node2 must be fenced"));
  EXPECT_THAT(transition.blocked().front(), HasSubstr("start VIP on node1"));
}

TEST(Transition, AChainOfBarriersIsPassedInOneStep) {
  constexpr int kLength = 100'000;
  model::TransitionGraph graph;
  graph.actions.push_back(graph_action(0, "stop", "A"));
  for (int id = 1; id < kLength; ++id) {
    graph.actions.push_back(graph_action(id, "barrier", "", {id - 1}));
    graph.actions.back().kind = ActionKind::pseudo;
  }
  graph.actions.push_back(graph_action(kLength, "start", "B", {kLength - 1}));
  Transition transition(std::move(graph), {});
  take(transition);
  transition.finish("0", true);
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
}

TEST(Transition, TheMostUrgentGoesFirstAndRoomIsPerNode) {
  std::vector<GraphAction> actions{graph_action(1, "start", "A"), graph_action(2, "start", "B"),
                                   graph_action(3, "start", "C"), graph_action(4, "start", "D")};
  actions[1].priority = 5;
  actions[3].node = "node2";
  Transition transition({.actions = actions, .decisions = {}, .warnings = {}, .recheck_at = {}},
                        {});
  const InFlight busy{{"k", running("start", "X")}};
  EXPECT_THAT(take(transition, ActionBudget(100, 2, busy)),
              ElementsAre("start B on node1", "start D on node2"));
  EXPECT_THAT(take(transition, ActionBudget(2, 100, busy)), ElementsAre("start A on node1"));
  EXPECT_THAT(take(transition, ActionBudget(1, 100, busy)), IsEmpty());
  EXPECT_FALSE(transition.ended());
}

TEST(Transition, OfManyThatWaitForACauseTheFirstAreNamed) {
  std::vector<GraphAction> actions{graph_action(1, "start", "A")};
  actions.front().runnable = false;
  for (int id = 2; id < 32; ++id) {
    actions.push_back(graph_action(id, "start", "B" + std::to_string(id), {1}));
  }
  const Transition transition(
      {.actions = actions, .decisions = {}, .warnings = {}, .recheck_at = {}}, {});
  ASSERT_EQ(transition.blocked().size(), 1U);
  EXPECT_THAT(transition.blocked().front(), HasSubstr("start B21 on node1 and 10 more"));
}

Transition transition_of(std::vector<GraphAction> actions, const InFlight& in_flight = {}) {
  return {{.actions = std::move(actions), .decisions = {}, .warnings = {}, .recheck_at = {}},
          in_flight};
}

TEST(Transition, PromotesAndShutsDownOnlyAfterTheProbes) {
  Transition transition =
      transition_of({graph_action(1, "monitor", "DB:1"), graph_action(2, "promote", "DB:0"),
                     graph_action(3, "promote", "Other"), graph_action(4, "do_shutdown", "")});
  EXPECT_THAT(take(transition), ElementsAre("probe DB:1 on node1", "promote Other on node1"));
  transition.finish("1", true);
  EXPECT_THAT(take(transition), ElementsAre("promote DB:0 on node1", "do_shutdown on node1"));
}

TEST(Transition, KeepsTheTargetOfARunningMigration) {
  DispatchedAction migration = running("migrate_to", "VM");
  migration.meta["migrate_target"] = "node2";
  GraphAction elsewhere = graph_action(1, "migrate_to", "VM");
  elsewhere.meta["migrate_target"] = "node3";
  GraphAction shutdown = graph_action(2, "do_shutdown", "");
  shutdown.node = "node2";
  Transition transition = transition_of({elsewhere, shutdown}, {{migration.key, migration}});
  EXPECT_THAT(transition.unwanted(), ElementsAre(migration.key));
  EXPECT_THAT(take(transition), IsEmpty());
}

}  // namespace
}  // namespace mainstay::controller
