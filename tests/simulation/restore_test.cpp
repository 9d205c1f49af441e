// SPDX-License-Identifier: Apache-2.0
// A node's transient attributes across restarts of its daemon and new connections to corosync.
#include <gtest/gtest.h>

#include "core/cib/history.h"
#include "tests/simulation/fencing_cluster.h"

namespace mainstay::simulation {
namespace {

constexpr int kLevelWithoutRestartRecords = 2;

class Restore : public FencingTest {
 protected:
  /// node3 has a score that its agent has set once.
  void start(int level_of_node1, const std::string& fence_delay = {}) {
    install({.nodes = 3, .others = fence_delay});
    cluster().install(1, level_of_node1);
    cluster().boot_all();
    await_idle();
    cluster().set_attribute(3, {"master-Db", "5"});
    await_idle();
    ASSERT_EQ(score(), "5");
  }
  void await_idle() {
    cluster().run_for(Duration{3'000});
    all_is_well();
  }
  std::optional<std::string> on_node3(const std::string& name) {
    return cib::transient_attribute(cluster().controller(2).cib(), "node3", name);
  }
  std::optional<std::string> score() { return on_node3("master-Db"); }
};

TEST_F(Restore, SurvivesRestartsBesideAnOlderMember) {
  start(kLevelWithoutRestartRecords);
  for (int restart = 0; restart < 2; ++restart) {
    cluster().kill_daemon(3, Duration{500});
    await_idle();
    EXPECT_EQ(score(), "5");
  }
}

TEST_F(Restore, OmitsTheShutdownRequest) {
  start(kLevelWithoutRestartRecords);
  cluster().set_behaviour("", {.shortest = Duration{2'000}, .longest = Duration{2'001}});
  cluster().stop_daemon(3);
  until([this] { return on_node3("shutdown").has_value(); });
  cluster().run_for(Duration{100});
  cluster().kill_daemon(3, Duration{500});
  await_idle();
  EXPECT_EQ(score(), "5");
  EXPECT_EQ(on_node3("shutdown"), std::nullopt);
}

TEST_F(Restore, EndsWithFencingThatLeavesTheNodeRunning) {
  start(kLevelWithoutRestartRecords);
  cluster().kill_daemon(3, Duration{5'000});
  cluster().run_for(Duration{1'000});
  break_device(3, {.lies = true});
  cluster().fence(2, "node3", "off");
  until([this] { return cluster().is_up(3); });
  await_idle();
  ASSERT_EQ(history(2).size(), 1U);
  EXPECT_EQ(score(), std::nullopt);
}

TEST_F(Restore, SurvivesAReconnectionAfterARestart) {
  start(controller::kLevel, "30s");
  cluster().kill_daemon(3, Duration{500});
  await_idle();
  cluster().restart_engine(3);
  await_idle();
  ASSERT_TRUE(history(2).empty());
  EXPECT_EQ(score(), "5");
}

}  // namespace
}  // namespace mainstay::simulation
