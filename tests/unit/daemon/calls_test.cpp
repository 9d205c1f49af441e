// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/alerts/calls.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mainstay::alerts {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;
using testing::SizeIs;

constexpr WallTime kWhen{Duration{1'700'000'000'042}};

std::vector<Call> calls(const std::string& alerts, const model::ClusterEvent& event) {
  const auto cib = cib::Document::parse(
      "<cib><configuration><alerts>" + alerts + "</alerts></configuration></cib>", "test");
  EXPECT_TRUE(cib) << cib.error().context;
  std::uint64_t sequence = 6;
  return calls_for(*cib, event, kWhen, sequence);
}

model::NodeEvent lost() {
  return {.node = {.id = 2, .name = "node2"}, .present = false};
}

model::ResourceEvent monitored(int rc) {
  return {.node = "node1",
          .resource = "Web",
          .task = "monitor",
          .interval = Duration{10'000},
          .expected_rc = 0,
          .rc = rc,
          .status = model::OperationStatus::done,
          .took = Duration{17}};
}

model::AttributeEvent attribute(const std::string& name) {
  return {.node = {.id = 1, .name = "node1"}, .name = name, .value = "5"};
}

std::string nvpairs(const std::string& kind, const std::string& name, const std::string& value) {
  return "<" + kind + " id='" + name + value + "'><nvpair id='" + name + value + "-pair' name='" +
         name + "' value='" + value + "'/></" + kind + ">";
}

TEST(AlertCalls, TellALostNodeInPacemakersWords) {
  const auto made = calls("<alert id='a' path='/bin/tell'/>", lost());
  ASSERT_THAT(made, SizeIs(1));
  EXPECT_EQ(made[0].path, "/bin/tell");
  EXPECT_EQ(made[0].timeout, Duration{30'000});
  EXPECT_THAT(
      made[0].environment,
      AllOf(Contains(Pair("CRM_alert_kind", "node")), Contains(Pair("CRM_alert_node", "node2")),
            Contains(Pair("CRM_alert_nodeid", "2")), Contains(Pair("CRM_alert_desc", "lost")),
            Contains(Pair("CRM_alert_recipient", "")),
            Contains(Pair("CRM_alert_node_sequence", "7")),
            Contains(Pair("CRM_alert_timestamp_epoch", "1700000000")),
            Contains(Pair("CRM_alert_timestamp_usec", "042000")),
            Contains(Pair("CRM_notify_desc", "lost"))));
}

TEST(AlertCalls, TellWhatAnOperationEndedWith) {
  auto event = monitored(7);
  const std::string alert = "<alert id='a' path='/bin/tell'/>";
  EXPECT_THAT(
      calls(alert, event).at(0).environment,
      AllOf(Contains(Pair("CRM_alert_rsc", "Web")), Contains(Pair("CRM_alert_task", "monitor")),
            Contains(Pair("CRM_alert_interval", "10000")), Contains(Pair("CRM_alert_rc", "7")),
            Contains(Pair("CRM_alert_target_rc", "0")), Contains(Pair("CRM_alert_status", "0")),
            Contains(Pair("CRM_alert_exec_time", "17")),
            Contains(Pair("CRM_alert_desc", "not running"))));
  event.status = model::OperationStatus::timed_out;
  EXPECT_THAT(calls(alert, event).at(0).environment, Contains(Pair("CRM_alert_desc", "Timed Out")));
}

TEST(AlertCalls, TellNobodyOfAProbeThatFoundWhatWasExpected) {
  auto probe = monitored(7);
  probe.interval = Duration{0};
  probe.expected_rc = 7;
  EXPECT_THAT(calls("<alert id='a' path='/bin/tell'/>", probe), IsEmpty());
  probe.rc = 0;
  EXPECT_THAT(calls("<alert id='a' path='/bin/tell'/>", probe), SizeIs(1));
}

TEST(AlertCalls, TellOfAFencingInASentence) {
  const model::FencingEvent event{.target = "node2",
                                  .action = "reboot",
                                  .delegate = "node1",
                                  .client = "mainstayd",
                                  .origin = "node1",
                                  .succeeded = false,
                                  .reason = "no answer"};
  EXPECT_THAT(calls("<alert id='a' path='/bin/tell'/>", event).at(0).environment,
              AllOf(Contains(Pair("CRM_alert_task", "reboot")), Contains(Pair("CRM_alert_rc", "1")),
                    Contains(Pair("CRM_alert_desc",
                                  "Operation reboot of node2 by node1 for "
                                  "mainstayd@node1: Error (no answer)"))));
}

TEST(AlertCalls, AreMadeForEachRecipientWithItsOwnSettings) {
  const auto made =
      calls("<alert id='a' path='/bin/tell'>" + nvpairs("meta_attributes", "timeout", "15s") +
                nvpairs("instance_attributes", "debug", "false") +
                "<recipient id='r1' value='one'/><recipient id='r2' value='two'>" +
                nvpairs("meta_attributes", "timestamp-format", "%s") +
                nvpairs("instance_attributes", "debug", "true") +
                "</recipient><recipient id='r3' value='three'>" +
                nvpairs("meta_attributes", "enabled", "false") + "</recipient></alert>",
            lost());
  ASSERT_THAT(made, SizeIs(2));
  EXPECT_EQ(made[0].timeout, Duration{15'000});
  EXPECT_EQ(made[1].timeout, Duration{15'000});
  EXPECT_THAT(made[0].environment, AllOf(Contains(Pair("CRM_alert_recipient", "one")),
                                         Contains(Pair("debug", "false"))));
  EXPECT_THAT(made[1].environment, AllOf(Contains(Pair("CRM_alert_recipient", "two")),
                                         Contains(Pair("CRM_alert_timestamp", "1700000000")),
                                         Contains(Pair("CRM_alert_node_sequence", "8")),
                                         Contains(Pair("debug", "true"))));
}

TEST(AlertCalls, AreNotMadeForADisabledAlert) {
  EXPECT_THAT(
      calls("<alert id='a' path='/bin/tell'>" + nvpairs("meta_attributes", "enabled", "false") +
                "<recipient id='r1' value='one'>" + nvpairs("meta_attributes", "enabled", "true") +
                "</recipient></alert>",
            lost()),
      IsEmpty());
}

TEST(AlertCalls, AreMadeForWhatIsSelected) {
  const std::string all = "<alert id='all' path='/bin/tell'/>";
  const std::string nodes =
      "<alert id='nodes' path='/bin/tell'><select><select_nodes/></select></alert>";
  const std::string attributes =
      "<alert id='attributes' path='/bin/tell'><select><select_attributes/></select></alert>";
  const std::string one =
      "<alert id='one' path='/bin/tell'><select><select_resources/><select_attributes>"
      "<attribute id='one-ping' name='pingd'/></select_attributes></select></alert>";
  const std::string alerts = all + nodes + attributes + one;
  const auto reported = [&](const model::ClusterEvent& event) {
    std::vector<std::string> ids;
    for (const Call& call : calls(alerts, event)) {
      ids.push_back(call.alert);
    }
    return ids;
  };
  EXPECT_THAT(reported(lost()), ElementsAre("all", "nodes"));
  EXPECT_THAT(reported(monitored(7)), ElementsAre("all", "one"));
  EXPECT_THAT(reported(attribute("pingd")), ElementsAre("attributes", "one"));
  EXPECT_THAT(reported(attribute("other")), ElementsAre("attributes"));
}

TEST(AlertTimestamp, HasFractionsOfAnyLength) {
  EXPECT_EQ(timestamp("%s.%06N %3N %N", kWhen), "1700000000.042000 042 042000000");
  EXPECT_EQ(timestamp("100%% %01N%", kWhen).substr(0, 6), "100% 0");
}

}  // namespace
}  // namespace mainstay::alerts
