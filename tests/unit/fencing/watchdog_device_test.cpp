// SPDX-License-Identifier: Apache-2.0
// For which nodes the cluster may rely on the built-in watchdog device.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/fencing/fencing_config.h"
#include "core/scheduler/read/reader.h"
#include "tests/support/cib_builder.h"

namespace mainstay::fencing {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// The watchdog of node1 resets it after `seconds`. The other two nodes have none.
test::Cib watched_cluster(const std::string& seconds = "5") {
  return {.quorate = true,
          .properties = {{"stonith-watchdog-timeout", "10s"}},
          .nodes = test::nodes(3),
          .status = {test::node_state(1).transient({{kWatchdogAttribute, seconds, "watchdog"}}),
                     test::node_state(2), test::node_state(3)}};
}

test::Cib limited_by(const test::NvPairs& parameters, const test::NvPairs& meta = {}) {
  test::Cib cib = watched_cluster();
  cib.resources = {
      test::primitive("watchdog", "stonith:fence_watchdog").params(parameters).meta(meta)};
  return cib;
}

bool relies_on_watchdog(const test::Cib& cib) {
  return watchdog_in(*read_fencing_config(cib.document(), "node1", {})) != nullptr;
}

std::vector<std::string> reported(const test::Cib& cib) {
  const cib::Document document = cib.document();
  return nodes_without_watchdog(document, *scheduler::read_cluster_state(document.root(), {}));
}

TEST(WatchdogDevice, RequiresAResetWithinHalfOfTheTimeout) {
  EXPECT_TRUE(relies_on_watchdog(watched_cluster("5")));
  EXPECT_FALSE(relies_on_watchdog(watched_cluster("6")));
  EXPECT_FALSE(relies_on_watchdog(watched_cluster("0")));
  EXPECT_FALSE(relies_on_watchdog(watched_cluster("soon")));
}

TEST(WatchdogDevice, CoversOnlyTheNodesThatAFenceWatchdogResourceLists) {
  EXPECT_TRUE(relies_on_watchdog(limited_by({})));
  EXPECT_TRUE(relies_on_watchdog(limited_by({{"pcmk_host_list", "node1"}})));
  EXPECT_FALSE(relies_on_watchdog(limited_by({{"pcmk_host_list", "node2"}})));
  EXPECT_FALSE(relies_on_watchdog(limited_by({}, {{"target-role", "Stopped"}})));
}

TEST(WatchdogDevice, RunsOnOfflineNodesOnlyInACheckOfTheConfiguration) {
  test::Cib cib = watched_cluster();
  cib.resources = {test::primitive("pdu", "stonith:fence_apc")};
  cib.status[2] = test::node_state(3, test::kShutDown);
  const cib::Document document = cib.document();
  const auto state = scheduler::read_cluster_state(document.root(), {});
  const auto both_run_on = [](const std::vector<std::string>& nodes) {
    const auto device = ::testing::Field(&Device::places, nodes);
    return ElementsAre(device, device);
  };
  EXPECT_THAT(config_of(document, *state, "node1").devices, both_run_on({"node2"}));
  EXPECT_THAT(config_of(document, *state, "node1", Places::all).devices,
              both_run_on({"node2", "node3"}));
}

TEST(NodesWithoutWatchdog, AreTheCoveredNodesWithNoneOrASlowOne) {
  EXPECT_THAT(reported(watched_cluster()), ElementsAre("node2", "node3"));
  EXPECT_THAT(reported(watched_cluster("6")), ElementsAre("node1", "node2", "node3"));
  EXPECT_THAT(reported(limited_by({{"pcmk_host_list", "node1 node3"}})), ElementsAre("node3"));
}

TEST(NodesWithoutWatchdog, DoNotIncludeANodeThatIsOfflineJoiningOrLeaving) {
  for (const test::Element& state : {test::node_state(2, test::kShutDown),
                                     test::node_state(2, {"true", "online", "pending", "member"}),
                                     test::node_state(2).transient({{"shutdown", "1"}})}) {
    test::Cib cib = watched_cluster();
    cib.status[1] = state;
    EXPECT_THAT(reported(cib), ElementsAre("node3")) << state.xml();
  }
}

TEST(NodesWithoutWatchdog, DoNotIncludeANodeInMaintenance) {
  test::Cib cib = watched_cluster();
  cib.nodes[1] = test::node(2).params({{"maintenance", "true"}});
  EXPECT_THAT(reported(cib), ElementsAre("node3"));
  cib.properties.push_back({"maintenance-mode", "true"});
  EXPECT_THAT(reported(cib), IsEmpty());
}

TEST(NodesWithoutWatchdog, AreNotReportedWithoutWatchdogFencing) {
  test::Cib cib = watched_cluster();
  cib.properties.push_back({"stonith-enabled", "false"});
  EXPECT_THAT(reported(cib), IsEmpty());
  cib.properties.clear();
  EXPECT_THAT(reported(cib), IsEmpty());
}

}  // namespace
}  // namespace mainstay::fencing
