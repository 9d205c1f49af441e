// SPDX-License-Identifier: Apache-2.0
// The state that the checks of load balancers get from the operation history.
#include "core/cib/serving.h"

#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::cib {
namespace {

const test::HistoryOp kServingStart{.task = "start"};

std::optional<Serving> serving_of(const test::Element& resource, const test::Elements& status,
                                  const std::string& id, const RunningActions& running = {}) {
  const test::Cib cib{.nodes = test::nodes(2), .resources = {resource}, .status = status};
  return serving_on(cib.document(), "node1", id, running);
}

std::optional<Serving> serving_after(const std::vector<test::HistoryOp>& history,
                                     const RunningActions& running = {},
                                     const test::XmlAttributes& marks = {}) {
  const test::Element db = test::primitive("Db");
  return serving_of(test::clone("Db-clone", db).meta({{"promotable", "true"}}),
                    {test::node_state(1).history(db, history, marks)}, "Db-clone", running);
}

TEST(Serving, FollowsTheLatestResult) {
  const test::HistoryOp promote{.task = "promote", .call = 2};
  const auto monitor = [](int rc) {
    return test::HistoryOp{.task = "monitor", .interval_ms = 1000, .call = 3, .rc = rc};
  };
  EXPECT_EQ(serving_after({kServingStart}), Serving::unpromoted);
  EXPECT_EQ(serving_after({promote}), Serving::promoted);
  EXPECT_EQ(serving_after({promote, monitor(8)}), Serving::promoted);
  EXPECT_EQ(serving_after({promote, monitor(191)}), Serving::promoted);
  EXPECT_EQ(serving_after({promote, monitor(0)}), Serving::unpromoted);
  EXPECT_EQ(serving_after({promote, monitor(7)}), Serving::stopped);
  EXPECT_EQ(serving_after({promote, monitor(9)}), Serving::stopped);
  EXPECT_EQ(serving_after({monitor(8), {.task = "demote", .call = 4}}), Serving::unpromoted);
  EXPECT_EQ(serving_after({monitor(0), {.task = "stop", .call = 4}}), Serving::stopped);
  EXPECT_EQ(serving_after({{.task = "start", .status = 2}}), Serving::stopped);
}

TEST(Serving, ABrokenReplicaDoesNotServe) {
  const auto state_of = [](const char* task, const char* broken_on) {
    const test::Element db = test::primitive("Db");
    const test::Cib cib{.nodes = test::nodes(2),
                        .resources = {test::clone("Db-clone", db).meta({{"promotable", "true"}})},
                        .status = {test::node_state(1).history(db, {{.task = task}})}};
    return serving_on(cib.document(), "node1", "Db-clone", {}, {{broken_on, "Db"}});
  };
  EXPECT_EQ(state_of("start", "node1"), Serving::stopped);
  EXPECT_EQ(state_of("start", "node2"), Serving::unpromoted);
  EXPECT_EQ(state_of("promote", "node1"), Serving::promoted);
}

TEST(Serving, EndsWhenAStopOrDemotionBegins) {
  const auto during = [](const char* node, model::Task task) {
    return serving_after({{.task = "promote"}}, {{{node, "Db"}, std::move(task)}});
  };
  EXPECT_EQ(during("node1", model::Task::demote), Serving::stopped);
  EXPECT_EQ(during("node1", model::Task::stop), Serving::stopped);
  EXPECT_EQ(during("node1", model::Task::promote), Serving::started);
  EXPECT_EQ(during("node2", model::Task::stop), Serving::promoted);
}

TEST(Serving, IsUnknownOnlyIfTheResourceMayBeActive) {
  EXPECT_EQ(serving_after({}, {}, {{"mainstay-unprobed", "refresh"}}), Serving::unknown);
  EXPECT_EQ(serving_after({}), Serving::stopped);
}

TEST(Serving, RequiresAllMembersOfAGroup) {
  const test::Element a = test::primitive("A");
  const test::Element b = test::primitive("B");
  const test::Element group = test::group("G", {a, b});
  const test::Element half = test::node_state(1).history(a, {kServingStart});
  EXPECT_EQ(serving_of(group, {half}, "A"), Serving::started);
  EXPECT_EQ(serving_of(group, {half}, "G"), Serving::stopped);
  EXPECT_EQ(serving_of(group, {half.history(b, {kServingStart})}, "G"), Serving::started);
  EXPECT_EQ(serving_of(group, {half}, "H"), std::nullopt);
}

TEST(Serving, AcceptsAnyInstanceOfAUniqueClone) {
  const test::Element state = test::node_state(1)
                                  .history(test::primitive("U:0"), {{.task = "stop"}})
                                  .history(test::primitive("U:1"), {kServingStart});
  EXPECT_EQ(serving_of(test::clone("C", test::primitive("U")), {state}, "C"), Serving::started);
}

TEST(Serving, CountsTheContentsOfABundleOnTheNodeOfItsContainer) {
  const test::Element db = test::primitive("Db");
  const test::Element bundle(
      "bundle", {{"id", "box"}},
      {test::Element("podman", {{"image", "db"}, {"promoted-max", "1"}}), db});
  const test::Element host =
      test::node_state(1).history(test::primitive("box-podman-1"), {kServingStart});
  const test::Element guest = test::node_state(2).with({{"id", "box-1"}, {"uname", "box-1"}});
  EXPECT_EQ(serving_of(bundle, {host, guest}, "box"), Serving::stopped);
  EXPECT_EQ(serving_of(bundle, {host, guest.history(db, {kServingStart})}, "Db"),
            Serving::unpromoted);
  EXPECT_EQ(serving_of(bundle, {host, guest.history(db, {{.task = "promote"}})}, "box"),
            Serving::promoted);
}

}  // namespace
}  // namespace mainstay::cib
