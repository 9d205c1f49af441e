// SPDX-License-Identifier: Apache-2.0
#include "core/alerts/calls.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::alerts {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;
using testing::SizeIs;

constexpr WallTime kWhen{Duration{1'700'000'000'042}};

test::Element alert(const std::string& id = "a") {
  return test::Element("alert", {{"id", id}, {"path", "/bin/tell"}});
}

test::Element recipient(const std::string& id, const std::string& value) {
  return test::Element("recipient", {{"id", id}, {"value", value}});
}

std::vector<Call> calls(const test::Elements& alerts, const model::ClusterEvent& event) {
  const test::Cib cib{.sections = {test::Element("alerts", {}, alerts)}};
  std::uint64_t sequence = 6;
  return calls_for(cib.document(), event, kWhen, sequence);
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

TEST(AlertCalls, TellALostNodeInPacemakersWords) {
  const auto made = calls({alert()}, lost());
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
  EXPECT_THAT(
      calls({alert()}, event).at(0).environment,
      AllOf(Contains(Pair("CRM_alert_rsc", "Web")), Contains(Pair("CRM_alert_task", "monitor")),
            Contains(Pair("CRM_alert_interval", "10000")), Contains(Pair("CRM_alert_rc", "7")),
            Contains(Pair("CRM_alert_target_rc", "0")), Contains(Pair("CRM_alert_status", "0")),
            Contains(Pair("CRM_alert_exec_time", "17")),
            Contains(Pair("CRM_alert_desc", "not running"))));
  event.status = model::OperationStatus::timed_out;
  EXPECT_THAT(calls({alert()}, event).at(0).environment,
              Contains(Pair("CRM_alert_desc", "Timed Out")));
}

TEST(AlertCalls, TellNobodyOfAProbeThatFoundWhatWasExpected) {
  auto probe = monitored(7);
  probe.interval = Duration{0};
  probe.expected_rc = 7;
  EXPECT_THAT(calls({alert()}, probe), IsEmpty());
  probe.rc = 0;
  EXPECT_THAT(calls({alert()}, probe), SizeIs(1));
}

TEST(AlertCalls, TellOfAFencingInASentence) {
  const model::FencingEvent event{.target = "node2",
                                  .action = "reboot",
                                  .delegate = "node1",
                                  .client = "mainstayd",
                                  .origin = "node1",
                                  .succeeded = false,
                                  .reason = "no answer"};
  EXPECT_THAT(calls({alert()}, event).at(0).environment,
              AllOf(Contains(Pair("CRM_alert_task", "reboot")), Contains(Pair("CRM_alert_rc", "1")),
                    Contains(Pair("CRM_alert_desc",
                                  "Operation reboot of node2 by node1 for "
                                  "mainstayd@node1: Error (no answer)"))));
}

TEST(AlertCalls, AreMadeForEachRecipientWithItsOwnSettings) {
  const test::Elements recipients = {
      recipient("r1", "one"),
      recipient("r2", "two").meta({{"timestamp-format", "%s"}}).params({{"debug", "true"}}),
      recipient("r3", "three").meta({{"enabled", "false"}})};
  const auto made = calls(
      {alert().meta({{"timeout", "15s"}}).params({{"debug", "false"}}).add(recipients)}, lost());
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
  const test::Element enabled = recipient("r1", "one").meta({{"enabled", "true"}});
  EXPECT_THAT(calls({alert().meta({{"enabled", "false"}}).add({enabled})}, lost()), IsEmpty());
}

TEST(AlertCalls, AreMadeForWhatIsSelected) {
  using test::Element;
  const auto selecting = [](const std::string& id, const test::Elements& selection) {
    return alert(id).add({Element("select", {}, selection)});
  };
  const Element pingd("attribute", {{"id", "one-ping"}, {"name", "pingd"}});
  const test::Elements alerts = {
      alert("all"), selecting("nodes", {Element("select_nodes")}),
      selecting("attributes", {Element("select_attributes")}),
      selecting("one", {Element("select_resources"), Element("select_attributes", {}, {pingd})})};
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
