// SPDX-License-Identifier: Apache-2.0
#include "core/cib/history.h"

#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/digest.h"
#include "core/cib/node_names.h"
#include "core/cib/query.h"

namespace mainstay::cib {
namespace {

using testing::HasSubstr;
using testing::Not;

const WallTime kNoon{std::chrono::seconds{1'700'000'000}};
constexpr Duration kTenSeconds{10'000};

OperationRecord probe_of_vip() {
  return {.node = "node1",
          .resource = "VIP",
          .agent = {"ocf", "heartbeat", "IPaddr2"},
          .operation = "monitor",
          .transition_key = "3:1:7:aaaa",
          .rc = 7,
          .call_id = 5,
          .last_rc_change = kNoon,
          .exec_time = Duration{12},
          .parameters = {{"ip", "192.168.56.10"}},
          .timeout = Duration{20'000}};
}

OperationRecord monitor_of_vip(int rc) {
  OperationRecord record = probe_of_vip();
  record.interval = kTenSeconds;
  record.transition_key = "4:1:0:aaaa";
  record.rc = rc;
  record.exit_reason = rc == 0 ? "" : "gone";
  return record;
}

/// The entries of VIP on node1: "VIP_last_0=7".
std::vector<std::string> entries(const Document& document) {
  std::vector<std::string> found;
  document.root().find_node([&](const pugi::xml_node& node) {
    if (std::string_view(node.name()) == "lrm_rsc_op") {
      found.push_back(std::string(node.attribute("id").value()) + "=" +
                      node.attribute("rc-code").value());
    }
    return false;
  });
  return found;
}

TEST(History, RecordsAProbeAsTheLastOneOffOperation) {
  Document document;
  record_operation(document, probe_of_vip());
  EXPECT_THAT(
      document.text(),
      HasSubstr("    <node_state id=\"node1\" uname=\"node1\">\n"
                "      <lrm id=\"node1\">\n"
                "        <lrm_resources>\n"
                "          <lrm_resource id=\"VIP\" type=\"IPaddr2\" class=\"ocf\" "
                "provider=\"heartbeat\">\n"
                "            <lrm_rsc_op id=\"VIP_last_0\" operation_key=\"VIP_monitor_0\" "
                "operation=\"monitor\" crm_feature_set=\"3.16.2\" "
                "transition-key=\"3:1:7:aaaa\" transition-magic=\"0:7;3:1:7:aaaa\" "
                "on_node=\"node1\" call-id=\"5\" rc-code=\"7\" op-status=\"0\" "
                "interval=\"0\" last-rc-change=\"1700000000\" exec-time=\"12\" queue-time=\"0\" "
                "op-digest=\""));
  EXPECT_EQ(document.version(), (Version{0, 0, 1}));
}

TEST(History, KeepsTheGoodEntryOfAMonitorBesideItsFailure) {
  Document document;
  record_operation(document, probe_of_vip());
  record_operation(document, monitor_of_vip(0));
  record_operation(document, monitor_of_vip(7));
  EXPECT_THAT(entries(document),
              testing::ElementsAre("VIP_last_0=7", "VIP_monitor_10000=0", "VIP_last_failure_0=7"));
  EXPECT_THAT(document.text(), HasSubstr("exit-reason=\"gone\""));
}

TEST(History, ADemotionLeavesWhatEndedAFailure) {
  Document document;
  record_operation(document, monitor_of_vip(7));
  OperationRecord record = probe_of_vip();
  record.transition_key = "5:1:0:aaaa";
  record.rc = 0;
  for (const char* task : {"promote", "demote", "demote"}) {
    record.operation = task;
    record_operation(document, record);
  }
  EXPECT_THAT(entries(document),
              testing::ElementsAre("VIP_last_failure_0=7", "VIP_recovered_0=0", "VIP_last_0=0"));
  record.operation = "stop";
  record_operation(document, record);
  EXPECT_THAT(entries(document), testing::ElementsAre("VIP_last_failure_0=7", "VIP_last_0=0"));
}

TEST(History, TellsSinceWhenAHostWaitsForItsDaemon) {
  Document document;
  const auto hear = [&](bool in_ring, std::optional<bool> online, WallTime when) {
    update_node_state(document,
                      {.uname = "node1", .in_ccm = in_ring, .seen = when, .crmd_online = online});
    return document.text().find("mainstay-pending-since=\"1700000000\"") != std::string::npos;
  };
  EXPECT_TRUE(hear(true, false, kNoon));
  EXPECT_TRUE(hear(true, false, kNoon + std::chrono::seconds{9}));
  EXPECT_FALSE(hear(true, true, kNoon));
  EXPECT_FALSE(hear(true, false, kNoon)) << "it has left in order";
  EXPECT_FALSE(hear(false, false, kNoon));
  EXPECT_TRUE(hear(true, false, kNoon));
}

TEST(History, RecordsAFailedStartAsLastAndAsFailure) {
  Document document;
  OperationRecord start = probe_of_vip();
  start.operation = "start";
  start.transition_key = "5:1:0:aaaa";
  start.op_status = -1;
  start.rc = 193;
  record_operation(document, start);
  EXPECT_THAT(entries(document), testing::ElementsAre("VIP_last_0=193"));
  start.op_status = 2;
  start.rc = 1;
  record_operation(document, start);
  EXPECT_THAT(entries(document), testing::ElementsAre("VIP_last_0=1", "VIP_last_failure_0=1"));
  EXPECT_THAT(document.text(), HasSubstr("transition-magic=\"2:1;5:1:0:aaaa\""));
}

TEST(History, KeepsTheDocumentReadableWhateverAnAgentSays) {
  Document document;
  OperationRecord record = monitor_of_vip(1);
  record.exit_reason = std::string("a\0b\x01<\"&\xff\xc3\xa9 \xed\xa0\x80", 14);
  record_operation(document, record);
  const auto copy = Document::parse(document.compact_text(), "copy");
  ASSERT_TRUE(copy) << copy.error().context;
  EXPECT_EQ(copy->text(), document.text());
  EXPECT_THAT(document.text(), HasSubstr("exit-reason=\"a?b?&lt;&quot;&amp;?\xc3\xa9 ???\""));
}

TEST(History, RecordsAReloadAsTheStartThatItStandsFor) {
  Document document;
  OperationRecord reload = probe_of_vip();
  reload.operation = "reload-agent";
  reload.transition_key = "5:1:0:aaaa";
  reload.rc = 0;
  record_operation(document, reload);
  EXPECT_THAT(document.text(), HasSubstr("operation_key=\"VIP_start_0\" operation=\"start\""));
}

TEST(History, TellsWhichChangesNeedARestartAndWhatIsSecret) {
  Document document;
  OperationRecord start = probe_of_vip();
  start.operation = "start";
  start.transition_key = "5:1:0:aaaa";
  start.rc = 0;
  start.parameters = {{"fake", "1"}, {"passwd", "x"}, {"state", "s"}};
  start.kinds = {.restart = " passwd state ", .secret = " passwd "};
  record_operation(document, start);
  EXPECT_THAT(document.text(),
              HasSubstr("op-force-restart=\" passwd state \" op-restart-digest=\"" +
                        md5_hex(" <parameters passwd=\"x\" state=\"s\"/>\n") +
                        "\" op-secure-params=\" passwd \" op-secure-digest=\"" +
                        md5_hex(" <parameters fake=\"1\" state=\"s\"/>\n") + "\"/>"));
  start.kinds->restart = "";  // reloads whatever changes
  record_operation(document, start);
  EXPECT_THAT(document.text(), HasSubstr("op-force-restart=\"\" op-restart-digest=\"" +
                                         md5_hex(" <parameters/>\n")));
  start.kinds.reset();
  record_operation(document, start);
  EXPECT_THAT(document.text(), Not(HasSubstr("op-restart-digest")));
  EXPECT_THAT(document.text(), Not(HasSubstr("op-secure")));
}

TEST(History, TellsWhereAMigrationGoes) {
  Document document;
  OperationRecord record = probe_of_vip();
  record.operation = "migrate_to";
  record.transition_key = "5:1:0:aaaa";
  record.rc = 0;
  record.meta = {{"migrate_source", "node1"}, {"migrate_target", "node2"}};
  record_operation(document, record);
  EXPECT_THAT(document.text(),
              HasSubstr("migrate_source=\"node1\" migrate_target=\"node2\" op-digest="));
  record.operation = "stop";
  record_operation(document, record);
  EXPECT_THAT(document.text(), Not(HasSubstr("migrate_source")));
}

TEST(History, ForgetsAFailureButNotWhatRuns) {
  Document document;
  OperationRecord start = probe_of_vip();
  start.operation = "start";
  start.transition_key = "5:1:0:aaaa";
  start.rc = 0;
  record_operation(document, start);
  record_operation(document, monitor_of_vip(7));
  OperationRecord probe = probe_of_vip();
  probe.node = "node2";
  probe.rc = 6;
  record_operation(document, probe);
  for (const char* node : {"node1", "node2"}) {
    forget_failure(document, node, "VIP");
  }
  EXPECT_THAT(entries(document), testing::ElementsAre("VIP_last_0=0"));
  record_operation(document, probe_of_vip());
  EXPECT_THAT(entries(document), testing::ElementsAre("VIP_last_0=7"));
}

TEST(History, ForgetsWhatItIsToldTo) {
  Document document;
  for (const char* node : {"node1", "node2"}) {
    OperationRecord record = monitor_of_vip(0);
    record.node = node;
    record_operation(document, record);
    set_transient_attribute(document, node, "shutdown", "1");
  }
  forget_operation(document, "node1", "VIP", "monitor", kTenSeconds);
  EXPECT_EQ(entries(document).size(), 1U);
  forget_resource(document, "", "VIP");
  EXPECT_THAT(document.text(), Not(HasSubstr("lrm_resource id")));
  forget_node_history(document, "node2");
  EXPECT_EQ(transient_attribute(document, "node2", "shutdown"), std::nullopt);
  EXPECT_EQ(transient_attribute(document, "node1", "shutdown"), "1");
  record_operation(document, monitor_of_vip(0));
  EXPECT_EQ(entries(document).size(), 1U);
}

TEST(History, ForgetsEveryCopyOfAResourceOnOneNode) {
  const std::string vip = R"(<lrm_resource id="VIP"/>)";
  const auto state = [](const std::string& node, const std::string& histories) {
    return "<node_state uname=\"" + node + "\"><lrm><lrm_resources>" + histories +
           "</lrm_resources></lrm></node_state>";
  };
  const std::string others = state("node2", R"(<lrm_resource id="VIP" type="Kept"/>)");
  for (const std::string& status :
       {state("node1", vip), state("node1", vip + vip), state("node1", vip) + state("node1", vip),
        state("node1", "") + state("node1", vip)}) {
    auto document =
        Document::parse(formatted("<cib><status>{}{}</status></cib>", status, others), "cib");
    ASSERT_TRUE(document) << document.error().context;
    forget_resource(*document, "node1", "VIP");
    EXPECT_THAT(document->text(), Not(HasSubstr(vip))) << status;
    EXPECT_THAT(document->text(), HasSubstr("Kept"));
    record_operation(*document, probe_of_vip());
    EXPECT_THAT(entries(*document), testing::ElementsAre("VIP_last_0=7")) << status;
  }
}

TEST(History, FollowsAnEditThatRenamesAResource) {
  Document document;
  record_operation(document, probe_of_vip());
  ASSERT_TRUE(document.apply({{.kind = Edit::Kind::set_attributes,
                               .path = "//lrm_resource[@id='VIP']",
                               .attributes = {{"id", "Other"}}}},
                             {}, kNoon));
  forget_resource(document, "node1", "VIP");
  EXPECT_THAT(entries(document), testing::SizeIs(1));
  forget_resource(document, "node1", "Other");
  EXPECT_THAT(entries(document), testing::IsEmpty());
}

TEST(History, FindsTheResourceAgainAfterAnEditRemovedItsHistory) {
  Document document;
  record_operation(document, probe_of_vip());
  ASSERT_TRUE(document.apply({{.kind = Edit::Kind::remove, .path = "//lrm_resource[@id='VIP']"}},
                             {}, kNoon));
  record_operation(document, probe_of_vip());
  EXPECT_THAT(entries(document), testing::ElementsAre("VIP_last_0=7"));
  ASSERT_FALSE(document.apply({{.kind = Edit::Kind::remove, .path = "//lrm_resource[@id='VIP']"},
                               {.kind = Edit::Kind::remove, .path = "//nothing"}},
                              {}, kNoon));
  record_operation(document, monitor_of_vip(0));
  EXPECT_THAT(entries(document), testing::ElementsAre("VIP_last_0=7", "VIP_monitor_10000=0"));
}

TEST(History, ForgetsWhatSoftwareWasMissingFor) {
  Document document;
  OperationRecord lacking = probe_of_vip();  // its agent is there and says so
  lacking.resource = "Proxy";
  lacking.rc = 5;
  record_operation(document, lacking);
  OperationRecord missing = probe_of_vip();
  missing.rc = 5;
  missing.op_status = 7;
  record_operation(document, missing);
  count_failure(document, "node1", "VIP", "start", Duration{0}, kNoon, true);
  OperationRecord other = probe_of_vip();
  other.resource = "Web";
  record_operation(document, other);
  EXPECT_TRUE(forget_not_installed(document, "node2").empty());
  const Change change = forget_not_installed(document, "node1");
  ASSERT_TRUE(document.apply(change, {}, kNoon));
  EXPECT_EQ(entries(document), std::vector<std::string>{"Web_last_0=7"});
  EXPECT_EQ(transient_attribute(document, "node1", "fail-count-VIP#start_0"), std::nullopt);
  EXPECT_TRUE(forget_not_installed(document, "node1").empty());
}

TEST(History, CountsAttributesAsPacemakerDoes) {
  EXPECT_EQ(counted_value("value++", std::nullopt), "1");
  EXPECT_EQ(counted_value("value++", "41"), "42");
  EXPECT_EQ(counted_value("value++", "no number"), "1");
  EXPECT_EQ(counted_value("value+=5", "-7"), "-2");
  EXPECT_EQ(counted_value("value+=-5", "7"), "2");
  EXPECT_EQ(counted_value("value+=5", "INFINITY"), "1000000");
  EXPECT_EQ(counted_value("value+=99999999999", "1"), "1000000");
  EXPECT_EQ(counted_value("value", "1"), "value");
  EXPECT_EQ(counted_value("++", "1"), "++");
}

TEST(History, RestsWithoutAChangeOfTheText) {
  Document document;
  OperationRecord failed = monitor_of_vip(7);
  failed.exit_reason = "no \"such\" <address>\n& more";
  record_operation(document, failed);
  for (int i = 0; i < 2'000; ++i) {
    record_operation(document, monitor_of_vip(0));
  }
  const std::string before = document.text();
  const std::string compact = document.compact_text();
  document.rest();
  EXPECT_TRUE(document.is_at_rest());
  EXPECT_EQ(document.compact_text(), compact);
  const Document copy = document;
  EXPECT_TRUE(document.is_at_rest());
  EXPECT_EQ(copy.text(), before);
  EXPECT_FALSE(copy.is_at_rest());
  EXPECT_EQ(document.text(), before);
  document.rest();
  document.rest();  // nothing has changed since
  record_operation(document, monitor_of_vip(0));
  EXPECT_THAT(entries(document),
              testing::ElementsAre("VIP_last_failure_0=7", "VIP_monitor_10000=0"));
}

TEST(History, AtRestTellsOfTheClusterAndItsNodesWithoutWaking) {
  Result<Document> document = Document::parse(
      R"(<cib epoch="4" have-quorum="1"><configuration><crm_config><cluster_property_set id="o">)"
      R"(<nvpair id="b" name="batch-limit" value="7"/></cluster_property_set></crm_config>)"
      R"(<nodes><node id="1" uname="node1"/></nodes></configuration></cib>)",
      "test");
  ASSERT_TRUE(document);
  record_operation(*document, monitor_of_vip(0));
  for (const std::string value : {"1", "2"}) {
    set_transient_attribute(*document, "node1", "pingd", value);
    const Version version = document->version();
    document->rest();
    for (const Document& each : {*document, Document(*document)}) {
      EXPECT_EQ(each.version(), version);
      EXPECT_EQ(each.attribute("have-quorum"), "1");
      EXPECT_EQ(Settings(each).cluster().batch_limit, 7U);
      EXPECT_EQ(name_of_node(each, 1), "node1");
      EXPECT_EQ(transient_attribute(each, "node1", "pingd"), value);
      EXPECT_EQ(transient_attribute(each, "node1", "other"), std::nullopt);
      EXPECT_TRUE(each.is_at_rest());
    }
  }
}

TEST(History, TakesTheNodeIdFromTheConfiguration) {
  Document document;
  ASSERT_TRUE(document.apply({{.kind = Edit::Kind::create,
                               .path = "/cib/configuration/nodes",
                               .xml = "<node id='17' uname='node1'/>"}},
                             {}, kNoon));
  update_node_state(document, {.uname = "node1",
                               .in_ccm = true,
                               .crmd_online = true,
                               .join = "member",
                               .expected = "member"});
  EXPECT_THAT(document.text(),
              HasSubstr("<node_state id=\"17\" uname=\"node1\" in_ccm=\"true\" crmd=\"online\" "
                        "crm-debug-origin=\"mainstayd\" join=\"member\" expected=\"member\"/>"));
}

TEST(History, ReadsTheExpectedCodeOfATransitionKey) {
  EXPECT_EQ(expected_rc("3:1:7:aaaa"), 7);
  EXPECT_EQ(expected_rc("3:1:193:aaaa"), 193);
  for (const char* key : {"", "3", "3:1", "3:1:", "3:1:x:a", "3:1:7"}) {
    EXPECT_EQ(expected_rc(key), -1) << key;
  }
}

TEST(FailCount, CountsPerOperationAndSaturates) {
  Document document;
  const auto count = [&] {
    return transient_attribute(document, "node1", "fail-count-VIP#monitor_10000");
  };
  count_failure(document, "node1", "VIP", "monitor", kTenSeconds, kNoon, false);
  EXPECT_EQ(count(), "1");
  count_failure(document, "node1", "VIP", "monitor", kTenSeconds, kNoon, false);
  EXPECT_EQ(count(), "2");
  EXPECT_EQ(transient_attribute(document, "node1", "last-failure-VIP#monitor_10000"), "1700000000");
  count_failure(document, "node1", "VIP", "monitor", kTenSeconds, kNoon, true);
  EXPECT_EQ(count(), "INFINITY");
  count_failure(document, "node1", "VIP", "monitor", kTenSeconds, kNoon, false);
  EXPECT_EQ(count(), "INFINITY");
  EXPECT_THAT(document.text(),
              HasSubstr("<nvpair id=\"status-node1-fail-count-VIP.monitor_10000\" "
                        "name=\"fail-count-VIP#monitor_10000\" value=\"INFINITY\"/>"));
}

TEST(FailCount, IsClearedByResourceNodeAndOperation) {
  Document document;
  for (const char* node : {"node1", "node2"}) {
    count_failure(document, node, "VIP", "monitor", kTenSeconds, kNoon, false);
    count_failure(document, node, "VIP", "start", Duration{0}, kNoon, false);
    count_failure(document, node, "VIP2", "monitor", kTenSeconds, kNoon, false);
  }
  clear_failures(document, "node1", "VIP", "monitor", kTenSeconds);
  EXPECT_EQ(transient_attribute(document, "node1", "fail-count-VIP#monitor_10000"), std::nullopt);
  EXPECT_EQ(transient_attribute(document, "node1", "last-failure-VIP#monitor_10000"), std::nullopt);
  EXPECT_EQ(transient_attribute(document, "node1", "fail-count-VIP#start_0"), "1");
  EXPECT_EQ(transient_attribute(document, "node2", "fail-count-VIP#monitor_10000"), "1");
  clear_failures(document, "", "VIP", "", std::nullopt);
  EXPECT_EQ(transient_attribute(document, "node2", "fail-count-VIP#start_0"), std::nullopt);
  EXPECT_EQ(transient_attribute(document, "node2", "fail-count-VIP2#monitor_10000"), "1");
}

TEST(Digest, LeavesMetaAttributesOutButTheTimeoutOfRecurringOperations) {
  const std::map<std::string, std::string> bare{{"ip", "1"}};
  const std::map<std::string, std::string> meta{{"ip", "1"}, {"CRM_meta_name", "monitor"}};
  EXPECT_EQ(md5_hex(""), "d41d8cd98f00b204e9800998ecf8427e");
  EXPECT_EQ(parameters_digest(bare, Duration{0}, Duration{1}),
            md5_hex(" <parameters ip=\"1\"/>\n"));
  EXPECT_EQ(parameters_digest(meta, Duration{0}, Duration{1}),
            md5_hex(" <parameters ip=\"1\"/>\n"));
  EXPECT_EQ(parameters_digest(meta, kTenSeconds, Duration{20'000}),
            md5_hex(" <parameters CRM_meta_timeout=\"20000\" ip=\"1\"/>\n"));
}

TEST(FailCounts, FollowEveryOtherChangeOfTheAttributes) {
  const std::string name = "fail-count-A#monitor_0";
  Document document;
  const auto counted = [&] {
    count_failure(document, "node1", "A", "monitor", Duration{0}, WallTime{}, false);
    EXPECT_EQ(transient_attribute(document, "node1", name),
              transient_attribute(Document(document), "node1", name));
    return transient_attribute(document, "node1", name);
  };
  EXPECT_EQ(counted(), "1");
  EXPECT_EQ(counted(), "2");
  clear_failures(document, "", "A", "", std::nullopt);
  EXPECT_EQ(counted(), "1");
  set_transient_attribute(document, "node1", name, std::nullopt);
  EXPECT_EQ(counted(), "1");
  forget_node_history(document, "node1");
  EXPECT_EQ(counted(), "1");
  const Edit rename{.kind = Edit::Kind::set_attributes,
                    .path = "//nvpair[@name='" + name + "']",
                    .attributes = {{"name", "other"}}};
  ASSERT_TRUE(document.apply({rename}, {}, WallTime{}));
  EXPECT_EQ(counted(), "1");
  document.rest();
  EXPECT_EQ(counted(), "2");
}

}  // namespace
}  // namespace mainstay::cib
