// SPDX-License-Identifier: Apache-2.0
#include "core/command/show/status_view.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mainstay::command {
namespace {

/// What is on the disk of a host that starts: no status section to speak of.
StatusView view_of(bool synced) {
  const auto cib = cib::Document::parse(
      "<cib admin_epoch='0' epoch='1' num_updates='0'><configuration><crm_config/><nodes>"
      "<node id='1' uname='node1'/><node id='2' uname='node2'/></nodes><resources><primitive "
      "id='VIP' class='ocf' provider='heartbeat' type='IPaddr2'/></resources><constraints/>"
      "</configuration><status/></cib>",
      "test");
  EXPECT_TRUE(cib);
  control::ClusterStatus cluster;
  cluster.self = {1, "node1"};
  cluster.connected = true;
  cluster.synced = synced;
  auto view = make_status_view(*cib, cluster, LocalTime{});
  EXPECT_TRUE(view);
  return std::move(*view);
}

TEST(StatusView, AJoiningNodeClaimsNothingOfTheOthers) {
  const StatusView view = view_of(false);
  const std::string text = status_text(view, true, false);
  EXPECT_NE(text.find("* Node node1: joining"), std::string::npos) << text;
  for (const std::string& shown : {text, nodes_text(view), resource_list_text(view)}) {
    for (const char* claim : {"OFFLINE", "Offline", "offline", "Stopped"}) {
      EXPECT_EQ(shown.find(claim), std::string::npos) << shown;
    }
  }
  const std::string json = status_json(view);
  EXPECT_NE(json.find("\"joining\": true"), std::string::npos) << json;
  EXPECT_NE(json.find("\"role\": \"Unknown\""), std::string::npos) << json;
}

TEST(StatusView, AMemberSaysWhatItKnows) {
  const std::string text = status_text(view_of(true), false, false);
  EXPECT_NE(text.find("* Node node2: UNCLEAN (offline)"), std::string::npos) << text;
  EXPECT_NE(text.find("Stopped"), std::string::npos) << text;
}

TEST(StatusView, ShowsWhoseGatesAnswerWhereHostsAreKnown) {
  StatusView view = view_of(true);
  EXPECT_EQ(status_text(view, false, false).find("PCSD"), std::string::npos);
  view.gates = {{"node1", "Online"}, {"node2", "Offline"}};
  view.daemons = {{"mainstayd", "active", "enabled"}};
  EXPECT_NE(status_text(view, false, false)
                .find("\nPCSD Status:\n  node1: Online\n  node2: Offline\n\nDaemon Status:\n"),
            std::string::npos);
}

TEST(StatusView, ShowsWhatAnAgentSaysOfAResourceThatWorks) {
  const auto cib = cib::Document::parse(
      "<cib><configuration><crm_config/><nodes><node id='1' uname='node1'/></nodes><resources/>"
      "<constraints/></configuration><status><node_state id='1' uname='node1' crmd='online' "
      "in_ccm='true' join='member'><transient_attributes id='1'><instance_attributes id='s'>"
      "<nvpair id='n' name='notice-VIP' value='another machine has it'/></instance_attributes>"
      "</transient_attributes></node_state></status></cib>",
      "test");
  ASSERT_TRUE(cib);
  control::ClusterStatus cluster;
  cluster.connected = cluster.synced = true;
  const auto view = make_status_view(*cib, cluster, LocalTime{});
  ASSERT_TRUE(view);
  const std::string text = status_text(*view, false, false);
  EXPECT_NE(text.find("Notices:\n  * VIP on node1: another machine has it"), std::string::npos)
      << text;
  const std::string full = status_text(*view, true, false);
  EXPECT_NE(full.find("Node Attributes:\n  * Node: node1:\n    * notice-VIP "), std::string::npos)
      << full;
}

TEST(StatusView, ShowsMomentsBeyondAllCalendarsAsTheLastOne) {
  const auto cib = cib::Document::parse(
      "<cib><configuration><crm_config/><nodes><node id='1' uname='node1'/></nodes><resources/>"
      "<constraints/></configuration><status><node_state id='1' uname='node1' crmd='online' "
      "in_ccm='true' join='member'><transient_attributes id='1'><instance_attributes id='s'>"
      "<nvpair id='c' name='fail-count-VIP#start_0' value='1'/>"
      "<nvpair id='l' name='last-failure-VIP#start_0' value='9223372036854775807'/>"
      "</instance_attributes></transient_attributes></node_state></status></cib>",
      "test");
  ASSERT_TRUE(cib);
  control::ClusterStatus cluster;
  cluster.connected = cluster.synced = true;
  const auto view = make_status_view(*cib, cluster, LocalTime{});
  ASSERT_TRUE(view);
  // East of Greenwich it is the next year.
  EXPECT_THAT(status_text(*view, true, false),
              testing::ContainsRegex("last-failure='.* (9999|10000)'"));
}

}  // namespace
}  // namespace mainstay::command
