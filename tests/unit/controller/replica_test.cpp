// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/replica.h"

#include <gtest/gtest.h>

#include <string>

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

TEST(Replica, KnowsNoKeysBesideAnEarlierRelease) {
  Replica replica = at_level(0);
  ASSERT_TRUE(replica.apply(creation("A", "key"), {}));
  EXPECT_FALSE(replica.apply(creation("A", "key"), {}));  // as that one does
}

// Members of different releases compare digests of the replica, which include these two texts.
TEST(Replica, RecordsALostOperationWithTheTextOfEarlierReleases) {
  Replica replica = at_level(kLevel);
  ASSERT_TRUE(replica.apply(creation("A", ""), {}));
  OrderedAction start;
  start.key = "1:1:0:dc";
  start.node = "node1";
  start.resource = "A";
  start.task = "start";
  start.agent = {"ocf", "p", "T"};
  replica.apply(RunActions{{start}}, {});
  replica.apply(OperationLost{start.key}, {});
  EXPECT_NE(replica.document().text().find(R"(exit-reason="no answer from node1")"),
            std::string::npos);
}

TEST(Replica, RecordsALostFencingExecutorWithTheTextOfEarlierReleases) {
  Replica replica = at_level(kLevel);
  replica.apply(FenceAsked{"id", "node2", "reboot", "client", "node1"});
  ASSERT_TRUE(replica.apply(
      FenceStep{"id", 0, {.device = "bmc", .action = "reboot", .executor = "node1"}}));
  replica.depart({1});
  EXPECT_EQ(replica.fencings().running().at("node2").attempts.at(0).reason,
            "node1 was lost meanwhile");
}

}  // namespace
}  // namespace mainstay::controller
