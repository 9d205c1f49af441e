// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include "core/report/status/health_summary.h"
#include "tests/unit/report/running_cluster.h"

namespace mainstay::report {
namespace {

using testing::HasSubstr;
using testing::Not;

/// Db is promoted on node1, and has a replica on node2.
struct Replicated {
  std::string score = {};  ///< of the replica
  test::NvPairs meta = {};
  test::Elements constraints = {};
  bool is_running = true;
  int nodes = 2;

  StatusView view() const {
    const test::Element db = test::primitive("Db", "ocf:pacemaker:Stateful");
    test::NvPairs all_meta = meta;
    all_meta.push_back({"promotable", "true"});
    test::Element replica =
        test::node_state(2).history(db, {is_running ? test::operation_result("start", 0, 0)
                                                    : test::operation_result("monitor", 7, 7)});
    test::Cib cib = test::two_nodes({test::clone("Db-clone", db).meta(all_meta)}, constraints,
                                    {test::node_state(1)
                                         .history(db, {test::operation_result("promote", 0, 0)})
                                         .transient({{"master-Db", "10"}})});
    cib.nodes = test::nodes(nodes);
    if (nodes > 1) {
      cib.status.push_back(score.empty() ? replica : replica.transient({{"master-Db", score}}));
    }
    ipc::ClusterStatus cluster;
    cluster.connected = cluster.synced = cluster.view.quorate = true;
    return *make_status_view(cib.document(), cluster, LocalTime{});
  }
  bool warns() const {
    return status_text(view(), false, false).find("Db-clone cannot fail over: ") !=
           std::string::npos;
  }
};

test::Element promotion_on_node2(const std::string& score) {
  return test::location("l", "Db-clone", "node2", score).with({{"role", "Promoted"}});
}

TEST(PromotionReserve, IsMissingWithoutAnInstanceThatMayBePromoted) {
  EXPECT_TRUE(Replicated{}.warns());
  EXPECT_TRUE(Replicated{.score = "-INFINITY"}.warns());
  EXPECT_TRUE((Replicated{.score = "5", .is_running = false}.warns()));
  EXPECT_TRUE((Replicated{.score = "5", .constraints = {promotion_on_node2("-INFINITY")}}.warns()));
}

TEST(PromotionReserve, ComesFromTheAgentOrAConstraint) {
  EXPECT_FALSE(Replicated{.score = "5"}.warns());
  EXPECT_FALSE(Replicated{.score = "0"}.warns());
  EXPECT_FALSE(Replicated{.constraints = {promotion_on_node2("10")}}.warns());
}

TEST(PromotionReserve, IsNotExpectedIfTheConfigurationRulesItOut) {
  EXPECT_FALSE(Replicated{.nodes = 1}.warns());
  for (const test::NvPair& option : test::NvPairs{{"clone-max", "1"},
                                                  {"promoted-max", "2"},
                                                  {"target-role", "Stopped"},
                                                  {"target-role", "Unpromoted"},
                                                  {"is-managed", "false"}}) {
    EXPECT_FALSE(Replicated{.meta = {option}}.warns()) << option.name << "=" << option.value;
  }
}

TEST(PromotionReserve, IsInTheHealthLineAndKeepsTheExitCode) {
  const HealthSummary health = health_summary(Replicated{}.view());
  EXPECT_THAT(health.text, HasSubstr("Db-clone cannot fail over."));
  EXPECT_EQ(health.level, HealthSummary::Level::ok);
  EXPECT_THAT(health_summary(Replicated{.score = "5"}.view()).text, Not(HasSubstr("fail over")));
}

}  // namespace
}  // namespace mainstay::report
