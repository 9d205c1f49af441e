// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/health_summary.h"

#include <gmock/gmock.h>

#include "tests/support/cib_builder.h"

namespace mainstay::report {
namespace {

using testing::HasSubstr;
using State = HealthSummary::State;

struct Cluster {
  test::NodeMembership node2 = test::kOnline;
  test::NvPairs options = {{"stonith-enabled", "false"}};
  int monitor_rc = 0;
  std::string monitor_time = "100";
  bool runs = true;
  ipc::ClusterStatus status = [] {
    ipc::ClusterStatus known;
    known.self = {1, "node1"};
    known.connected = known.synced = true;
    known.view.quorate = true;
    return known;
  }();
};

/// VIP was started on node1.
HealthSummary health_of(const Cluster& cluster) {
  const test::Element vip = test::primitive("VIP", "ocf:heartbeat:IPaddr2");
  const test::Element started = test::node_state(1).history(
      vip, {{.id = "VIP_last_0", .task = "start", .call = 5},
            {.task = "monitor",
             .interval_ms = 10'000,
             .call = 6,
             .rc = cluster.monitor_rc,
             .attributes = {{"last-rc-change", cluster.monitor_time}}}});
  const test::Cib cib{
      .quorate = true,
      .properties = cluster.options,
      .nodes = test::nodes(2),
      .resources = {vip},
      .status = {cluster.runs ? started : test::node_state(1), test::node_state(2, cluster.node2)}};
  return health_summary(*make_status_view(cib.document(), cluster.status, LocalTime{}));
}

TEST(Verdict, SaysThatAllIsWell) {
  const HealthSummary output = health_of({});
  EXPECT_EQ(output.state, State::fine);
  EXPECT_EQ(output.text, "1 resource running. 2 of 2 nodes online.");
}

TEST(Verdict, NamesWhatIsDownAndWhetherTheClusterIsAtIt) {
  Cluster cluster{.runs = false};
  EXPECT_EQ(health_of(cluster).state, State::down);
  EXPECT_EQ(health_of(cluster).text, "VIP is down. 2 of 2 nodes online.");
  cluster.status.in_flight = {"start VIP on node1"};
  EXPECT_EQ(health_of(cluster).state, State::busy);
  EXPECT_THAT(health_of(cluster).text, HasSubstr("VIP is down. Recovery in progress."));
}

TEST(Verdict, SaysWhenWhatIsDownHasFailed) {
  const HealthSummary output = health_of({.monitor_rc = 7, .monitor_time = "1700000000"});
  EXPECT_EQ(output.state, State::down) << output.text;
  EXPECT_EQ(output.last_failure, 1700000000);
}

TEST(Verdict, NamesWhoIsMissingWhileAllRuns) {
  const HealthSummary output = health_of({.node2 = test::kShutDown});
  EXPECT_EQ(output.state, State::noted);
  EXPECT_EQ(output.text, "1 resource running. 1 of 2 nodes online; node2 is offline.");
}

TEST(Verdict, SaysWhyNothingIsDone) {
  const HealthSummary output =
      health_of({.options = {{"maintenance-mode", "true"}}, .runs = false});
  EXPECT_EQ(output.state, State::down);
  EXPECT_THAT(output.text, HasSubstr("in maintenance mode; all resources are unmanaged"));
}

TEST(Verdict, ClaimsNothingWhereThisHostDoesNotKnow) {
  Cluster cluster;
  cluster.status.connected = false;
  EXPECT_EQ(health_of(cluster).state, State::unknown);
  EXPECT_EQ(health_of(cluster).text, "node1 is not connected to corosync.");
}

TEST(Verdict, TakesNothingForDownThatMayRunWhereThisHostCannotLook) {
  Cluster cluster{.node2 = test::kLost, .runs = false};
  cluster.status.view.quorate = false;
  EXPECT_EQ(health_of(cluster).state, State::unknown);
  EXPECT_EQ(health_of(cluster).text,
            "node1 has no quorum and cannot reach node2. The state of resources outside this "
            "partition is unknown.");
}

}  // namespace
}  // namespace mainstay::report
