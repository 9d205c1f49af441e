// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include "core/report/status/health_summary.h"

namespace mainstay::report {
namespace {

using testing::HasSubstr;
using State = HealthSummary::State;

struct Cluster {
  std::string node2 = "in_ccm='true' crmd='online' join='member' expected='member'";
  std::string options = "<nvpair id='o1' name='stonith-enabled' value='false'/>";
  std::string monitor = "rc-code='0' transition-magic='0:0;1:1:0:u' last-rc-change='100'";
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
  const std::string started =
      "<lrm id='1'><lrm_resources><lrm_resource id='VIP' class='ocf' provider='heartbeat' "
      "type='IPaddr2'><lrm_rsc_op id='VIP_last_0' operation_key='VIP_start_0' operation='start' "
      "interval='0' call-id='5' op-status='0' rc-code='0' transition-key='1:1:0:u' "
      "transition-magic='0:0;1:1:0:u'/><lrm_rsc_op id='VIP_monitor_10000' "
      "operation_key='VIP_monitor_10000' operation='monitor' interval='10000' call-id='6' "
      "op-status='0' transition-key='1:1:0:u' " +
      cluster.monitor + "/></lrm_resource></lrm_resources></lrm>";
  const auto cib = cib::Document::parse(
      "<cib have-quorum='1'><configuration><crm_config><cluster_property_set id='o'>" +
          cluster.options +
          "</cluster_property_set></crm_config><nodes><node id='1' uname='node1'/><node id='2' "
          "uname='node2'/></nodes><resources><primitive id='VIP' class='ocf' provider='heartbeat' "
          "type='IPaddr2'/></resources><constraints/></configuration><status><node_state id='1' "
          "uname='node1' in_ccm='true' crmd='online' join='member' expected='member'>" +
          (cluster.runs ? started : "") + "</node_state><node_state id='2' uname='node2' " +
          cluster.node2 + "/></status></cib>",
      "test");
  EXPECT_TRUE(cib);
  return health_summary(*make_status_view(*cib, cluster.status, LocalTime{}));
}

TEST(Verdict, SaysThatAllIsWell) {
  const HealthSummary output = health_of({});
  EXPECT_EQ(output.state, State::fine);
  EXPECT_EQ(output.text, "The one service runs. 2 of 2 hosts are there.");
}

TEST(Verdict, NamesWhatIsDownAndWhetherTheClusterIsAtIt) {
  Cluster cluster{.runs = false};
  EXPECT_EQ(health_of(cluster).state, State::down);
  EXPECT_EQ(health_of(cluster).text, "VIP is down. 2 of 2 hosts are there.");
  cluster.status.in_flight = {"start VIP on node1"};
  EXPECT_EQ(health_of(cluster).state, State::busy);
  EXPECT_THAT(health_of(cluster).text, HasSubstr("VIP is down. The cluster is at it."));
}

TEST(Verdict, SaysWhenWhatIsDownHasFailed) {
  const HealthSummary output = health_of(
      {.monitor = "rc-code='7' transition-magic='0:7;1:1:0:u' last-rc-change='1700000000'"});
  EXPECT_EQ(output.state, State::down) << output.text;
  EXPECT_EQ(output.last_failure, 1700000000);
}

TEST(Verdict, NamesWhoIsMissingWhileAllRuns) {
  const HealthSummary output =
      health_of({.node2 = "in_ccm='false' crmd='offline' join='down' expected='down'"});
  EXPECT_EQ(output.state, State::noted);
  EXPECT_EQ(output.text, "The one service runs. 1 of 2 hosts is there, node2 is missing.");
}

TEST(Verdict, SaysWhyNothingIsDone) {
  const HealthSummary output = health_of(
      {.options = "<nvpair id='o1' name='maintenance-mode' value='true'/>", .runs = false});
  EXPECT_EQ(output.state, State::down);
  EXPECT_THAT(output.text, HasSubstr("in maintenance and leaves everything alone"));
}

TEST(Verdict, ClaimsNothingWhereThisHostDoesNotKnow) {
  Cluster cluster;
  cluster.status.connected = false;
  EXPECT_EQ(health_of(cluster).state, State::unknown);
  EXPECT_EQ(health_of(cluster).text, "node1 has no connection to the other hosts.");
}

TEST(Verdict, TakesNothingForDownThatMayRunWhereThisHostCannotLook) {
  Cluster cluster{.node2 = "in_ccm='false' crmd='offline' join='down' expected='member'",
                  .runs = false};
  cluster.status.view.quorate = false;
  EXPECT_EQ(health_of(cluster).state, State::unknown);
  EXPECT_EQ(health_of(cluster).text,
            "node1 does not see node2, nor what runs there. There is no quorum here.");
}

}  // namespace
}  // namespace mainstay::report
