// SPDX-License-Identifier: Apache-2.0
// The replica's remote nodes, in orders of messages that simulated clusters rarely produce.
#include "core/controller/replica/remote_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/controller/replica/replica.h"
#include "tests/support/cib_builder.h"

namespace mainstay::controller {
namespace {

using ::testing::ElementsAre;
using ::testing::Key;

/// The remote node `far` runs nothing, and node2 has begun to connect to it.
class RemoteReplica : public ::testing::Test {
 protected:
  RemoteReplica() {
    replica_.admit({{1, {"node1", "s"}}, {2, {"node2", "s"}}}, {1, 2}, kLevel, {});
    const std::vector<model::Node> nodes{{1, "node1"}, {2, "node2"}};
    EXPECT_TRUE(replica_.apply(QuorumInfo{1, true, nodes, nodes}, {}));
    replica_.learn_of_idle_remotes({{"far", ""}});
    run("start", "far", "node2");
  }

  /// The task is also the action's key.
  void run(const std::string& task, const std::string& resource, const std::string& node,
           const model::Values& meta = {}) {
    DispatchedAction action;
    action.task = action.key = task;
    action.node = node;
    action.resource = resource;
    action.agent = {"ocf", "pacemaker", resource == "far" ? "remote" : "Dummy"};
    action.meta = meta;
    replica_.apply(RunActions{{action}}, {});
    apply_results();
  }
  Connection connect(const std::string& life) {
    const Connection connection = replica_.apply(
        RemoteConnected{"far", {.level = kLevel, .boot = "b", .life = life, .session = 1}}, "node2",
        {});
    apply_results();
    return connection;
  }
  void lose_session() {
    ASSERT_TRUE(replica_.apply(RemoteUnreachable{.node = "far", .round = far().round}, "node2"));
  }
  const RemoteNode& far() const { return *replica_.remotes().find("far"); }

  Replica replica_{
      test::Cib{.epoch = 1,
                .nodes = test::nodes(2),
                .resources = {test::primitive("far", "ocf:pacemaker:remote"), test::primitive("A")}}
          .document()};

 private:
  void apply_results() {
    for (const OperationResult& result : replica_.take_connection_results()) {
      replica_.apply(result, {});
    }
  }
};

TEST_F(RemoteReplica, TheTargetOfALiveMigrationMayRunResourcesBeforeItsSession) {
  ASSERT_TRUE(far().is_clean());
  run("migrate_to", "A", "node1", {{"migrate_target", "far"}});
  EXPECT_FALSE(far().is_clean());
}

TEST_F(RemoteReplica, TheConnectionLeavesANodeWhoseFencingIsConfirmed) {
  connect("first");
  replica_.depart({2});
  ASSERT_EQ(far().owner, "node2");
  ASSERT_TRUE(
      replica_.apply(FenceEnded{"", {.target = "node2", .action = "off", .succeeded = true}}, {}));
  EXPECT_EQ(far().owner, "node1");
}

TEST_F(RemoteReplica, TheConnectionDoesNotStopBeforeANewDaemonIsProbed) {
  connect("first");
  lose_session();
  run("stop", "far", "node2");
  ASSERT_THAT(replica_.in_flight(), ElementsAre(Key("stop")));
  EXPECT_EQ(connect("second"), Connection::reset);
  EXPECT_THAT(replica_.in_flight(), ElementsAre());
  EXPECT_TRUE(far().is_held_by("node2"));
}

TEST_F(RemoteReplica, AnAbsentNodeKeepsOnlyTheActionsThatChangeAResource) {
  connect("first");
  replica_.apply(NodeAttribute{"far", "maintenance", "true"});
  run("monitor", "A", "far");
  run("promote", "A", "far");
  lose_session();
  ASSERT_TRUE(replica_.apply(RemoteLost{.node = "far", .round = far().round}));
  EXPECT_THAT(replica_.in_flight(), ElementsAre(Key("promote")));
}

}  // namespace
}  // namespace mainstay::controller
