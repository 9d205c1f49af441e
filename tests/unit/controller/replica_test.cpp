// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/replica.h"

#include <gtest/gtest.h>

#include <string>

#include "core/controller/remote/remote_policy.h"
#include "tests/support/cib_builder.h"

namespace mainstay::controller {
namespace {

Replica at_level(int level) {
  Replica replica{cib::Document()};
  replica.admit({{1, {"node1", "session"}}}, {1}, level, {});
  return replica;
}

EditCib creation(const std::string& id, const std::string& once) {
  return {.change = {{.path = "/cib/configuration/resources",
                      .xml = test::primitive(id, "ocf:p:T").xml()}},
          .origin = {},
          .once = once};
}

TEST(Replica, AppliesAChangeWithAKeyOnceAndTellsThoseWhoJoin) {
  Replica first = at_level(kLevel);
  ASSERT_TRUE(first.apply(creation("A", "key"), {}));
  auto joiner = Replica::decode(first.encode());
  ASSERT_TRUE(joiner);
  EXPECT_TRUE(joiner->configurations().has_done("key"));
  EXPECT_TRUE(joiner->apply(creation("A", "key"), {}));
  EXPECT_EQ(joiner->digest(), first.digest());
}

TEST(Replica, RemembersNoKeyOfWhatWasRefused) {
  Replica replica = at_level(kLevel);
  ASSERT_TRUE(replica.apply(creation("A", ""), {}));
  EXPECT_FALSE(replica.apply(creation("A", "key"), {}));
  EXPECT_FALSE(replica.configurations().has_done("key"));
}

TEST(Replica, ForgetsTheOldestKey) {
  Replica replica = at_level(kLevel);
  for (std::size_t i = 0; i <= Configurations::kDoneChanges; ++i) {
    ASSERT_TRUE(replica.apply(EditCib{.change = {}, .origin = {}, .once = std::to_string(i)}, {}));
  }
  EXPECT_FALSE(replica.configurations().has_done("0"));
  EXPECT_TRUE(replica.configurations().has_done("1"));
}

DispatchedAction action_of_node1(const std::string& task) {
  DispatchedAction action;
  action.key = "1:1:0:dc";
  action.node = "node1";
  action.resource = "A";
  action.task = task;
  action.agent = {"ocf", "p", "T"};
  action.own_parameters.emplace();
  return action;
}

TEST(Replica, AReportedResultKeepsItsAgentButNotItsTask) {
  Replica replica = at_level(kLevel);
  replica.apply(RunActions{{action_of_node1("stop")}}, {});
  OperationResult result;
  result.action = action_of_node1("start");
  result.action.agent.type = "Former";
  const std::string report = encode(Envelope{"session", {}, result});
  const auto checked = std::get<OperationResult>(checked_report(replica, "node1", report).value());
  EXPECT_EQ(checked.action.task.name(), "stop");
  EXPECT_EQ(checked.action.agent.type, "Former");
  EXPECT_FALSE(checked_report(replica, "node2", report));
}

TEST(Replica, ALostCancellationIsNoFailure) {
  Replica replica = at_level(kLevel);
  const DispatchedAction cancel = action_of_node1("cancel");
  replica.apply(RunActions{{cancel}}, {});
  replica.apply(OperationLost{cancel.key}, {});
  EXPECT_TRUE(replica.in_flight().empty());
  EXPECT_EQ(replica.document().text().find("no answer"), std::string::npos);
}

TEST(Replica, AShutdownAndTheEndOfAPowerOnOutdateThePlan) {
  Replica replica{cib::Document()};
  RestartRecord restart;
  restart.power_ons.push_back({"id", "node2", "session", "reboot", "client", "node1", {}, {}});
  replica.admit({{1, {"node1", "session"}}}, {1}, kLevel, {}, {{1, restart}});
  std::uint64_t before = replica.position();
  replica.apply_shutdown(1, {});
  EXPECT_GT(replica.position(), before);
  before = replica.position();
  ASSERT_TRUE(replica.apply(PowerOnEnded{"id", ""}, {}));
  EXPECT_GT(replica.position(), before);
}

TEST(Replica, MarksTheTargetOfAForgottenMigrationOnlyIfItCanBeProbed) {
  for (const bool is_member : {true, false}) {
    Replica replica(
        test::Cib{.epoch = 1, .nodes = test::nodes(3), .resources = {test::primitive("A")}}
            .document());
    replica.admit({{1, {"node1", "s"}}, {2, {"node2", "s"}}, {3, {"node3", "s"}}}, {1, 2, 3},
                  kLevel, {});
    const std::vector<model::Node> nodes{{1, "node1"}, {2, "node2"}, {3, "node3"}};
    ASSERT_TRUE(replica.apply(QuorumInfo{1, true, nodes, nodes}, {}));
    OperationResult result;
    result.action = action_of_node1("migrate_to");
    result.action.meta = {{"migrate_source", "node1"}, {"migrate_target", "node2"}};
    OperationResult stop;
    stop.action = action_of_node1("stop");
    stop.action.node = "node2";
    for (const OperationResult& each : {result, stop}) {
      replica.apply(RunActions{{each.action}}, {});
      replica.apply(each, {});
    }
    replica.depart(is_member ? std::vector{1U} : std::vector{1U, 2U});
    ASSERT_TRUE(
        replica.apply(FenceEnded{"", {.target = "node1", .action = "off", .succeeded = true}}, {}));
    EXPECT_EQ(replica.document().text().find("mainstay-unprobed") != std::string::npos, is_member);
  }
}

TEST(Replica, RequestsFabricFencingOfASuspectThatIsNotKnownToBeCutOff) {
  const test::Cib cib{
      .epoch = 1,
      .nodes = test::nodes(3),
      .resources = {
          test::primitive("disk", "stonith:fence_scsi").meta({{"provides", "unfencing"}})}};
  Replica replica(cib.document());
  replica.admit({{1, {"node1", "s"}}, {2, {"node2", "s"}}, {3, {"node3", "s"}}}, {1, 2, 3}, kLevel,
                {});
  const std::vector<model::Node> nodes{{1, "node1"}, {2, "node2"}, {3, "node3"}};
  ASSERT_TRUE(replica.apply(QuorumInfo{1, true, nodes, nodes}, {}));
  replica.learn_of_fencings({"node2"}, {"node2", "node3"});
  EXPECT_FALSE(replica.attributes().value("node2", "terminate"));
  EXPECT_EQ(replica.attributes().value("node3", "terminate"), "true");
}

// Members of different releases compare digests of the replica, which include these two texts.
TEST(Replica, RecordsALostOperationWithTheTextOfEarlierReleases) {
  Replica replica = at_level(kLevel);
  ASSERT_TRUE(replica.apply(creation("A", ""), {}));
  const DispatchedAction start = action_of_node1("start");
  replica.apply(RunActions{{start}}, {});
  replica.apply(OperationLost{start.key}, {});
  EXPECT_NE(replica.document().text().find(R"(exit-reason="no answer from node1")"),
            std::string::npos);
}

TEST(Replica, RecordsALostFencingExecutorWithTheTextOfEarlierReleases) {
  Replica replica = at_level(kLevel);
  replica.apply(FenceRequested{"id", "node2", "reboot", "client", "node1"});
  ASSERT_TRUE(replica.apply(
      FenceStep{"id", 0, {.device = "bmc", .action = "reboot", .executor = "node1"}}));
  replica.depart({1});
  EXPECT_EQ(replica.fencings().running().at("node2").attempts.at(0).reason,
            "node1 was lost meanwhile");
}

}  // namespace
}  // namespace mainstay::controller
