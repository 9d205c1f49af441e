// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/transition.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/controller/transition/dispatched.h"
#include "core/planner/planner.h"
#include "tests/support/cib_builder.h"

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

Transition transition_of(std::vector<GraphAction> actions, const planner::Situation& situation = {},
                         const test::Cib& cib = {}) {
  model::TransitionGraph graph;
  graph.actions = std::move(actions);
  return {planner::make_plan(std::move(graph), cib.document(), situation, nullptr), 1, "dc"};
}

planner::Situation during(const DispatchedAction& action) {
  return {.unfinished = {{.key = action.key, .action = as_planned(action)}}};
}

std::vector<std::string> take(Transition& transition,
                              ActionBudget budget = ActionBudget(100, 100, {})) {
  std::vector<std::string> names;
  for (const auto& dispatch : transition.take_ready(budget)) {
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
  Transition transition =
      transition_of({migration(1, "A", "node1", "node2"), migration(2, "B", "node1", "node3"),
                     migration(3, "C", "node3", "node2"), migration(4, "D", "node3", "node4"),
                     graph_action(5, "start", "E")});
  EXPECT_THAT(take(transition, ActionBudget(100, 100, {}, 1)),
              ElementsAre("migrate_to A on node1", "migrate_to D on node3", "start E on node1"));
  DispatchedAction arriving = running("migrate_from", "A");
  arriving.meta = {{"migrate_source", "node1"}, {"migrate_target", "node2"}};
  EXPECT_THAT(take(transition, ActionBudget(100, 100, {{"k", arriving}}, 1)), IsEmpty());
  EXPECT_THAT(take(transition, ActionBudget(100, 100, {}, 1)),
              ElementsAre("migrate_to B on node1"));
}

TEST(Transition, RunsEightTimesAsManyActionsOfAQuickKind) {
  std::vector<GraphAction> starts;
  for (int id = 1; id <= 20; ++id) {
    starts.push_back(graph_action(id, "start", "R" + std::to_string(id)));
  }
  QuickActions quick;
  const auto taken_after = [&](const std::string& task, Duration took) {
    OperationResult result;
    result.action = running(task, "other");
    result.took = took;
    quick.note(result);
    Transition transition = transition_of(starts);
    return take(transition, ActionBudget(100, 2, {}, ActionBudget::kNoLimit, &quick)).size();
  };
  EXPECT_EQ(taken_after("stop", Duration{1}), 2U);
  EXPECT_EQ(taken_after("start", Duration{1}), 16U);
  EXPECT_EQ(taken_after("start", Duration{50}), 2U);
}

TEST(Transition, HandsOutAMonitorWithItsStartAndAgainIfItIsHandedBack) {
  const auto monitor = [](int id, const char* resource, std::vector<int> inputs) {
    GraphAction action = graph_action(id, "monitor", resource, std::move(inputs));
    action.interval = Duration{10'000};
    return action;
  };
  Transition transition =
      transition_of({graph_action(1, "start", "A"), monitor(2, "A", {1}),
                     graph_action(3, "start", "B", {1}), monitor(4, "A", {1, 3})});
  ActionBudget budget(100, 100, {});
  const Transition::Dispatch start = transition.take_ready(budget).at(0);
  const std::vector<Transition::Dispatch> chained = transition.take_monitors_after(*start.action);
  ASSERT_EQ(chained.size(), 1U);
  EXPECT_EQ(chained[0].action->id, 2);
  transition.finish(start.key, true);
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
  EXPECT_TRUE(transition.take_back(chained[0].key));
  EXPECT_EQ(transition.take_ready(budget).at(0).key, chained[0].key);
  transition.abort();
  EXPECT_FALSE(transition.take_back(chained[0].key));
}

TEST(Transition, RunsFewerActionsOnARestrictedNode) {
  GraphAction elsewhere = graph_action(4, "start", "D");
  elsewhere.node = "node2";
  Transition transition =
      transition_of({graph_action(1, "start", "A"), graph_action(2, "start", "B"),
                     graph_action(3, "start", "C"), elsewhere});
  ActionBudget budget(100, 100, {{"k", running("stop", "E")}});
  budget.restrict("node1", 2);
  EXPECT_THAT(take(transition, budget), ElementsAre("start A on node1", "start D on node2"));
}

TEST(Transition, HandsOutWhatIsReadyAndOnlyThat) {
  Transition transition =
      transition_of({graph_action(1, "start", "A"), graph_action(2, "start", "B", {1}),
                     graph_action(3, "start", "C")});
  EXPECT_THAT(take(transition), ElementsAre("start A on node1", "start C on node1"));
  EXPECT_THAT(take(transition), IsEmpty());
  transition.finish("1:1:0:dc", true);
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
  transition.finish("2:1:0:dc", true);
  EXPECT_FALSE(transition.ended());
  transition.finish("3:1:0:dc", true);
  EXPECT_TRUE(transition.ended());
}

TEST(Transition, AGuestCountsAsFencedOnlyAfterTheProbes) {
  GraphAction fencing = graph_action(2, "stonith", "");
  fencing.kind = ActionKind::pseudo;
  fencing.node = "guest";
  fencing.meta["stonith_action"] = "off";
  Transition transition =
      transition_of({graph_action(1, "monitor", "VM"), fencing, graph_action(3, "start", "A", {2})},
                    {}, {.resources = {test::primitive("VM").meta({{"remote-node", "guest"}})}});
  EXPECT_THAT(take(transition), ElementsAre(HasSubstr("VM")));
  transition.finish("1:1:0:dc", true);
  EXPECT_THAT(take(transition), ElementsAre("start A on node1"));
}

TEST(Transition, AReplicaCountsAsFencedOnlyAfterAllStopsOfItsContainer) {
  GraphAction fencing = graph_action(3, "stonith", "", {1});
  fencing.kind = ActionKind::pseudo;
  fencing.node = "web-0";
  fencing.meta["stonith_action"] = "off";
  GraphAction second_stop = graph_action(2, "stop", "web-podman-0");
  second_stop.node = "node2";
  const test::Element bundle("bundle", {{"id", "web"}},
                             {test::Element("podman", {{"image", "web"}}), test::primitive("Web")});
  Transition transition = transition_of({graph_action(1, "stop", "web-podman-0"), second_stop,
                                         fencing, graph_action(4, "start", "A", {3})},
                                        {}, {.resources = {bundle}});
  ASSERT_EQ(take(transition).size(), 2U);
  transition.finish("1:1:0:dc", true);
  EXPECT_THAT(take(transition), IsEmpty());
  transition.finish("2:1:0:dc", true);
  EXPECT_THAT(take(transition), ElementsAre("start A on node1"));
}

TEST(Transition, ARenamedResourceWaitsForTheActionsOfItsFormerName) {
  DispatchedAction start = running("start", "Old");
  GraphAction probe = graph_action(1, "monitor", "New");
  start.agent = probe.agent = {"ocf", "heartbeat", "Dummy"};
  Transition transition = transition_of({probe, graph_action(2, "start", "Other")}, during(start),
                                        {.resources = {test::primitive("New")}});
  EXPECT_THAT(take(transition), ElementsAre("start Other on node1"));
  EXPECT_FALSE(transition.needs_next_plan());
  transition.finish(start.key, true);
  EXPECT_TRUE(transition.needs_next_plan());
}

TEST(Transition, TheActionsInAGuestWaitForAChangeOfItsContainer) {
  GraphAction inside = graph_action(1, "start", "A");
  inside.node = "guest";
  Transition transition =
      transition_of({inside, graph_action(2, "start", "B")}, during(running("stop", "VM")),
                    {.resources = {test::primitive("VM").meta({{"remote-node", "guest"}})}});
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
  EXPECT_THAT(transition.waits(), ElementsAre(HasSubstr("start A on guest waits for stop VM")));
}

TEST(Transition, OnlyStopsRunWhileARemoteNodeMayHaveAnUnknownStart) {
  Transition transition =
      transition_of({graph_action(1, "start", "A"), graph_action(2, "promote", "B"),
                     graph_action(3, "stop", "C")},
                    {.has_uncertain_remotes = true});
  EXPECT_THAT(take(transition), ElementsAre("stop C on node1"));
}

TEST(Transition, AFailureHoldsBackWhatWaitsForIt) {
  Transition transition =
      transition_of({graph_action(1, "start", "A"), graph_action(2, "start", "B", {1})});
  take(transition);
  transition.finish("1:1:0:dc", false);
  EXPECT_THAT(take(transition), IsEmpty());
  EXPECT_TRUE(transition.ended());
}

TEST(Transition, NamesTheActionsThatALoopBlocks) {
  Transition transition =
      transition_of({graph_action(1, "stop", "A", {2}), graph_action(2, "stop", "B", {1}),
                     graph_action(3, "start", "B", {2}), graph_action(4, "start", "C")});
  EXPECT_THAT(take(transition), ElementsAre("start C on node1"));
  EXPECT_THAT(transition.plan().blocked,
              ElementsAre("the order of some actions forms a loop; this blocks: stop A on node1, "
                          "stop B on node1, start B on node1"));
}

TEST(Transition, PseudoActionsCompleteByThemselves) {
  GraphAction barrier = graph_action(2, "all_stopped", "", {1});
  barrier.kind = ActionKind::pseudo;
  Transition transition =
      transition_of({graph_action(1, "stop", "A"), barrier, graph_action(3, "start", "B", {2})});
  take(transition);
  transition.finish("1:1:0:dc", true);
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
}

TEST(Transition, AFenceIsSaidToBlockWhatWaitsForIt) {
  GraphAction fence = graph_action(1, "stonith", "");
  fence.kind = ActionKind::fence;
  fence.node = "node2";
  fence.reason = {model::Reason::Kind::node_left};
  Transition transition = transition_of({fence, graph_action(2, "start", "VIP", {1})},
                                        {.fencings = {.failed = {{"node2", "no device"}}}});
  EXPECT_THAT(take(transition), IsEmpty());
  EXPECT_TRUE(transition.ended());
  ASSERT_EQ(transition.plan().blocked.size(), 1U);
  EXPECT_THAT(transition.plan().blocked.front(), HasSubstr("node2 must be fenced"));
  EXPECT_THAT(transition.plan().blocked.front(), HasSubstr("start VIP on node1"));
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
  Transition transition = transition_of(std::move(graph.actions));
  take(transition);
  transition.finish("0:1:0:dc", true);
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
}

TEST(Transition, TheMostUrgentGoesFirstAndRoomIsPerNode) {
  std::vector<GraphAction> actions{graph_action(1, "start", "A"), graph_action(2, "start", "B"),
                                   graph_action(3, "start", "C"), graph_action(4, "start", "D")};
  actions[1].priority = 5;
  actions[3].node = "node2";
  Transition transition = transition_of(actions);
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
  const Transition transition = transition_of(actions);
  ASSERT_EQ(transition.plan().blocked.size(), 1U);
  EXPECT_THAT(transition.plan().blocked.front(), HasSubstr("start B21 on node1 and 10 more"));
}

TEST(Transition, PromotesAndShutsDownOnlyAfterTheProbes) {
  Transition transition =
      transition_of({graph_action(1, "monitor", "DB:1"), graph_action(2, "promote", "DB:0"),
                     graph_action(3, "promote", "Other"), graph_action(4, "do_shutdown", "")});
  EXPECT_THAT(take(transition), ElementsAre("probe DB:1 on node1", "promote Other on node1"));
  transition.finish("1:1:0:dc", true);
  EXPECT_THAT(take(transition), ElementsAre("promote DB:0 on node1", "do_shutdown on node1"));
}

TEST(Transition, LeavesOutABusySetAndAsksForAPlanWhenItIsIdle) {
  const DispatchedAction earlier = running("demote", "DB:0");
  Transition transition = transition_of(
      {graph_action(1, "promote", "DB:1"), graph_action(2, "start", "B")}, during(earlier));
  EXPECT_THAT(take(transition), ElementsAre("start B on node1"));
  EXPECT_THAT(transition.waits(),
              ElementsAre("promote DB:1 on node1 waits for demote DB:0 on node1: related resources "
                          "run one transition at a time"));
  EXPECT_FALSE(transition.needs_next_plan());
  transition.finish(earlier.key, true);
  EXPECT_THAT(take(transition), IsEmpty());
  EXPECT_THAT(transition.waits(), IsEmpty());
  EXPECT_TRUE(transition.needs_next_plan());
}

TEST(Transition, KeepsTheTargetOfARunningMigration) {
  DispatchedAction migration = running("migrate_to", "VM");
  migration.meta = {{"migrate_source", "node1"}, {"migrate_target", "node2"}};
  GraphAction shutdown = graph_action(2, "do_shutdown", "");
  shutdown.node = "node2";
  Transition transition = transition_of({shutdown}, during(migration));
  EXPECT_THAT(take(transition), IsEmpty());
}

TEST(Transition, DoesNotRepeatAMonitorInARestartedGuestThatTheResourceHasLeft) {
  GraphAction connect = graph_action(2, "start", "guest");
  connect.agent = {"ocf", "pacemaker", "remote"};
  connect.meta["container"] = "machine";
  GraphAction monitor = graph_action(3, "monitor", "A");
  monitor.node = "guest";
  monitor.interval = Duration{10'000};
  Transition restart = transition_of({graph_action(1, "start", "machine"), connect, monitor});
  EXPECT_THAT(take(restart), ElementsAre("start machine on node1", "start guest on node1"));
  Transition reconnect = transition_of({connect, monitor});
  EXPECT_THAT(take(reconnect), ElementsAre("start guest on node1", "monitor A on guest"));
}

TEST(Transition, OwesANotificationOnceAllItsActionsHaveBegun) {
  GraphAction news = graph_action(3, "notify", "DB", {1, 2});
  news.meta = {{"notify_type", "post"}, {"notify_operation", "start"}};
  Transition transition =
      transition_of({graph_action(1, "start", "DB"), graph_action(2, "start", "DB"), news});
  take(transition, ActionBudget(1, 1, {}));
  EXPECT_THAT(transition.take_owed(), IsEmpty());
  take(transition);
  const std::vector<Transition::Dispatch> owed = transition.take_owed();
  ASSERT_EQ(owed.size(), 1U);
  EXPECT_TRUE(transition.will_send(owed[0].key));
  transition.abort();
  EXPECT_FALSE(transition.will_send(owed[0].key));
}

}  // namespace
}  // namespace mainstay::controller
