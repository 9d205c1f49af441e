// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/health_summary.h"

#include <gmock/gmock.h>

#include "tests/unit/report/running_cluster.h"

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
StatusView view_of(const Cluster& cluster) {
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
  return *make_status_view(cib.document(), cluster.status, LocalTime{});
}

HealthSummary health_of(const Cluster& cluster) {
  return health_summary(view_of(cluster));
}

TEST(Verdict, SaysThatAllIsWell) {
  const HealthSummary output = health_of({});
  EXPECT_EQ(output.state, State::fine);
  EXPECT_EQ(output.text, "1 resource running. 2 of 2 nodes online.");
}

TEST(Verdict, CountsAMemberThatOverridesItsDisabledGroup) {
  const test::Element group =
      test::group("G", {test::primitive("A").meta({{"target-role", "Started"}})})
          .meta({{"target-role", "Stopped"}});
  const test::Cib cib = test::two_nodes(
      {group}, {}, {test::node_running(1, {"A"}), test::node_running(2, {}, {"A"})});
  const StatusView view = *make_status_view(cib.document(), Cluster{}.status, LocalTime{});
  EXPECT_THAT(health_summary(view).text, HasSubstr("1 resource running"));
}

TEST(Verdict, DoesNotCountANodeWithoutItsDaemonAsOnline) {
  Cluster cluster;
  cluster.node2 = {"true", "offline", "down", "down"};
  cluster.options = {};
  EXPECT_THAT(health_of(cluster).text, HasSubstr("1 of 2 nodes online; node2 is pending."));
  EXPECT_THAT(performance_data(view_of(cluster)), HasSubstr("nodes_online=1;"));
}

TEST(Verdict, DoesNotCountAnAbsentNodeAsOnline) {
  const test::Element absent =
      test::node_state(2).with({{"mainstay-absent", "true"}}).transient({{"maintenance", "true"}});
  const test::Cib cib = test::two_nodes({test::primitive("A")}, {}, {test::node_state(1), absent});
  ipc::ClusterStatus status = Cluster{}.status;
  status.in_flight = {"start A on node2"};
  const StatusView view = *make_status_view(cib.document(), status, LocalTime{});
  EXPECT_EQ(health_summary(view).text,
            "A is down. 1 of 2 nodes online; node2 is unreachable; node2 is in maintenance mode.");
  EXPECT_THAT(status_text(view, false, false), HasSubstr("Node node2: maintenance (unreachable)"));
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

/// A was last seen on node2.
StatusView view_without_node2(const test::Element& resource, const test::NodeMembership& node2) {
  const test::Element left = test::node_state(2, node2).history(
      test::primitive("A"), {{.id = "A_last_0", .task = "start", .call = 5}});
  test::Cib cib = test::two_nodes({resource, test::primitive("F", "stonith:fence_ipmilan")}, {},
                                  {test::node_state(1), left});
  cib.properties = {};
  return *make_status_view(cib.document(), Cluster().status, LocalTime{});
}

TEST(Verdict, DoesNotCallAResourceDownThatAStoppedNodeHasLeftRunning) {
  const test::Element a = test::primitive("A").meta({{"is-managed", "false"}});
  const StatusView view = view_without_node2(a, test::kShutDown);
  EXPECT_EQ(health_line(health_summary(view)),
            "CRITICAL - A is in an unknown state on an offline node. 1 of 2 nodes online; node2 is "
            "offline.");
  EXPECT_THAT(performance_data(view), HasSubstr("resources_down=1;"));
  EXPECT_THAT(health_summary(view_without_node2(test::clone("C", a), test::kShutDown)).text,
              HasSubstr("C is in an unknown state"));
  EXPECT_THAT(health_summary(view_without_node2(test::primitive("A"), test::kLost)).text,
              HasSubstr("A is down."));
}

/// A runs on node1.
std::string line_with(const test::Elements& resources, const test::NvPairs& of_node2 = {}) {
  test::Cib cib =
      test::two_nodes(resources, {}, {test::node_running(1, {"A"}), test::node_state(2)});
  cib.nodes.back() = cib.nodes.back().params(of_node2);
  return health_line(
      health_summary(*make_status_view(cib.document(), Cluster().status, LocalTime{})));
}

TEST(Verdict, WarnsOfReducedProtection) {
  const test::Element a = test::primitive("A");
  EXPECT_EQ(line_with({a}), "OK - 1 resource running. 2 of 2 nodes online.");
  EXPECT_EQ(line_with({a}, {{"maintenance", "on"}}),
            "WARNING - 1 resource running. 2 of 2 nodes online; node2 is in maintenance mode.");
  EXPECT_THAT(line_with({a}, {{"standby", "on"}}), HasSubstr("WARNING"));
  EXPECT_THAT(line_with({a.meta({{"is-managed", "false"}})}),
              HasSubstr("WARNING - 1 resource running. A is unmanaged."));
  EXPECT_THAT(line_with({a, test::primitive("F", "stonith:fence_ipmilan")}),
              HasSubstr("WARNING - 1 resource running. F is stopped"));
}

TEST(Verdict, IsCriticalForACloneThatProvidesNoService) {
  const test::Element a = test::primitive("A");
  EXPECT_THAT(line_with({test::clone("C", a)}), HasSubstr("OK - "));
  EXPECT_THAT(line_with({test::clone("C", a).meta({{"promotable", "true"}})}),
              HasSubstr("CRITICAL - C is not promoted."));
  EXPECT_THAT(line_with({test::clone("C", test::group("G", {a, test::primitive("B")}))}),
              HasSubstr("CRITICAL - C is down."));
  EXPECT_THAT(
      line_with({a, test::clone("C", test::primitive("B").meta({{"target-role", "Stopped"}}))}),
      HasSubstr("OK - 1 resource running, 1 disabled."));
}

}  // namespace
}  // namespace mainstay::report
