// SPDX-License-Identifier: Apache-2.0
// Transitions that are large enough for batches of results, with faults at every stage.
#include "tests/simulation/fencing_cluster.h"

namespace mainstay::simulation {
namespace {

constexpr int kResources = 60;

std::string resource(int number) {
  return "r" + std::to_string(number);
}

/// The parameter is the time of the fault, in milliseconds since the drain of node1 began.
class ResultBatches : public FencingTest, public testing::WithParamInterface<int> {
 protected:
  void begin(int nodes) {
    Configuration with{.nodes = nodes, .delay = ""};
    for (int number = 0; number < kResources; ++number) {
      with.resources.push_back(test::primitive(resource(number)).op("monitor", "10s"));
    }
    make(with);
  }
  void drain() {
    cluster().set_attribute(1, {.name = "standby", .value = "on"});
    cluster().run_for(Duration{GetParam()});
  }
  /// A lost result would take more than a minute to time out.
  void expect_recovery() {
    cluster().run_for(Duration{30'000});
    EXPECT_TRUE(cluster().settled());
    cluster().check_all();
    for (int number = 0; number < kResources; ++number) {
      EXPECT_EQ(cluster().active_on(resource(number)).size(), 1U) << resource(number);
    }
  }
};

TEST_P(ResultBatches, AreNotSentToAnOlderReleaseThatJoins) {
  begin(3);
  cluster().shut_down(3);
  expect_recovery();
  cluster().install(3, 2);
  drain();
  cluster().boot(3);
  expect_recovery();
}

TEST_P(ResultBatches, MayBeLostWithTheirNode) {
  begin(3);
  drain();
  cluster().crash(1);
  expect_recovery();
}

TEST_P(ResultBatches, SurviveARestartOfTheOtherDaemon) {
  begin(2);
  drain();
  cluster().restart_daemon(2);
  expect_recovery();
  EXPECT_EQ(fenced(1) + fenced(2), 0U);
}

INSTANTIATE_TEST_SUITE_P(Faults, ResultBatches, testing::Values(5, 20, 50));

}  // namespace
}  // namespace mainstay::simulation
