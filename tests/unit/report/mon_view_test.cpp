// SPDX-License-Identifier: Apache-2.0
// crm_mon's XML, asked as agents ask it: line by line, with regular expressions.
#include "core/report/status/mon_view.h"

#include <gtest/gtest.h>

#include <functional>
#include <regex>
#include <sstream>

namespace mainstay::report {
namespace {

/// grep -qiE.
bool grep(const std::string& text, const std::string& expression) {
  const std::regex wanted(expression, std::regex::extended | std::regex::icase);
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (std::regex_search(line, wanted)) {
      return true;
    }
  }
  return false;
}

std::string operation(const std::string& task, int rc, int status, int call) {
  const std::string result = std::to_string(status) + ":" + std::to_string(rc);
  return "<lrm_rsc_op id='" + task + std::to_string(call) + "' operation_key='S_" + task +
         "_0' operation='" + task + "' interval='0' rc-code='" + std::to_string(rc) +
         "' op-status='" + std::to_string(status) + "' call-id='" + std::to_string(call) +
         "' transition-key='1:1:0:x' transition-magic='" + result + ";1:1:0:x'/>";
}

std::string node(const std::string& id, const std::string& signs, const std::string& operations) {
  return "<node_state id='" + id + "' uname='node" + id + "' " + signs +
         "><transient_attributes id='" + id + "'><instance_attributes id='t" + id +
         "'><nvpair id='t" + id + "-m' name='master-S' value='5'/></instance_attributes>" +
         "</transient_attributes><lrm id='" + id +
         "'><lrm_resources><lrm_resource id='S' class='ocf' provider='pacemaker' type='Stateful'>" +
         operations + "</lrm_resource></lrm_resources></lrm></node_state>";
}

MonOptions everything() {
  return {.sections = Sections::usual(true)};
}

constexpr const char* kMember = "in_ccm='true' crmd='online' join='member' expected='member'";
constexpr const char* kLost = "in_ccm='false' crmd='offline' join='down' expected='member'";
constexpr const char* kLeft = "in_ccm='false' crmd='offline' join='down' expected='down'";
constexpr const char* kPending = "in_ccm='true' crmd='online' join='pending' expected='member'";

/// Two nodes with instances of a promotable clone; node2 with an attribute of its own.
template <typename Show>
std::string shown(const std::string& states, const std::string& attribute, Show show) {
  const auto cib = cib::Document::parse(
      "<cib have-quorum='1' dc-uuid='1' admin_epoch='0' epoch='1' num_updates='0'><configuration>"
      "<crm_config/><nodes><node id='1' uname='node1'/><node id='2' uname='node2'>" +
          attribute +
          "</node></nodes><resources><clone id='C'><meta_attributes id='C-m'><nvpair id='C-p' "
          "name='promotable' value='true'/></meta_attributes><primitive id='S' class='ocf' "
          "provider='pacemaker' type='Stateful'/></clone></resources><constraints/>"
          "</configuration><status>" +
          states + "</status></cib>",
      "test");
  EXPECT_TRUE(cib);
  const auto view = make_status_view(*cib, {}, LocalTime{});
  EXPECT_TRUE(view);
  return show(*view);
}

std::string xml_of(const std::string& states, const std::string& attribute = "") {
  return shown(states, attribute,
               [](const StatusView& view) { return mon_xml(view, everything(), "crm_mon"); });
}

std::string verdict_on(const std::string& states, const std::string& attribute = "") {
  return shown(states, attribute, [](const StatusView& view) {
    const MonVerdict verdict = mon_verdict(view);
    return (verdict.is_well ? "0 " : "1 ") + verdict.text;
  });
}

constexpr const char* kSoundPromoted =
    "resource.*id=\"S\".* role=\"(Promoted|Master)\".* active=\"true\".* orphaned=\"false\".* "
    "failed=\"false\"";

std::string promoted() {
  return operation("start", 0, 0, 1) + operation("promote", 0, 0, 2);
}

TEST(CrmMonVerdict, IsOneLineForNagios) {
  const std::string one = node("1", kMember, "");
  EXPECT_EQ(verdict_on(one + node("2", kMember, "")),
            "0 CLUSTER OK: 2 nodes online, 2 resource instances configured\n");
  EXPECT_EQ(verdict_on(one + node("2", kLeft, "")), "1 CLUSTER WARN: offline node: node2\n");
  EXPECT_EQ(verdict_on(one + node("2", kMember, ""),
                       "<instance_attributes id='a'><nvpair id='a-s' name='standby' value='on'/>"
                       "</instance_attributes>"),
            "0 CLUSTER OK: 1 node online, 1 standby node, 2 resource instances configured\n");
}

TEST(CrmMonXml, TellsWhoIsPromoted) {
  const std::string with = xml_of(node("1", kMember, promoted()));
  EXPECT_TRUE(grep(with, kSoundPromoted)) << with;
  EXPECT_TRUE(grep(with, "<resource id=\"S\" .* role=\"(Promoted|Master)\"")) << with;
  const std::string without = xml_of(node("1", kMember, operation("start", 0, 0, 1)));
  EXPECT_FALSE(grep(without, "role=\"(Promoted|Master)\"")) << without;
  EXPECT_TRUE(grep(without, "role=\"Unpromoted\"")) << without;
}

TEST(CrmMonXml, AFailedOneIsNotSound) {
  const std::string xml =
      xml_of(node("1", kMember, operation("start", 0, 0, 1) + operation("promote", 1, 0, 2)));
  EXPECT_FALSE(grep(xml, kSoundPromoted)) << xml;
  EXPECT_TRUE(grep(xml, "<resource id=\"S\" .* failed=\"true\"")) << xml;
  EXPECT_TRUE(grep(xml,
                   "<failure op_key=\"S_promote_0\" node=\"node1\" "
                   "exitstatus=\"error\""))
      << xml;
}

TEST(CrmMonXml, WhatIsPendingIsSaid) {
  const std::string xml = xml_of(node("1", kMember, operation("start", 193, -1, 1)));
  EXPECT_TRUE(grep(xml, "<resource id=\"S\" .* role=\"Starting\"")) << xml;
}

TEST(CrmMonXml, TellsTheStatesOfNodes) {
  const std::string sound = xml_of(node("1", kMember, "") + node("2", kMember, ""));
  EXPECT_TRUE(grep(sound,
                   "<node name=\"node2\" .* online=\"true\" standby=\"false\".* "
                   "pending=\"false\" unclean=\"false\".* type=\"member\""))
      << sound;
  const std::string lost = xml_of(node("1", kMember, "") + node("2", kLost, ""));
  EXPECT_TRUE(grep(lost, "<node name=\"node2\" .* online=\"false\" .*unclean=\"true\"")) << lost;
  const std::string left = xml_of(node("1", kMember, "") + node("2", kLeft, ""));
  EXPECT_TRUE(grep(left, "<node name=\"node2\" .* online=\"false\" .*unclean=\"false\"")) << left;
  const std::string joining = xml_of(node("1", kMember, "") + node("2", kPending, ""));
  EXPECT_TRUE(grep(joining, "<node name=\"node2\" .*pending=\"true\" unclean=\"false\""))
      << joining;
  const std::string standby =
      xml_of(node("1", kMember, "") + node("2", kMember, ""),
             "<instance_attributes id='a'><nvpair id='s' name='standby' value='on'/>"
             "</instance_attributes>");
  EXPECT_TRUE(grep(standby, "<node name=\"node2\" .* online=\"true\" standby=\"true\"")) << standby;
}

TEST(CrmMonXml, HasAttributes) {
  const std::string xml = xml_of(node("1", kMember, ""));
  EXPECT_TRUE(grep(xml, "<attribute name=\"master-S\" value=\"5\"/>")) << xml;
}

/// A cluster that has fenced node2 at the second attempt and is at work on node3.
StatusView view_with_fencings() {
  const auto cib = cib::Document::parse(
      "<cib><configuration><crm_config/><nodes/><resources/><constraints/></configuration>"
      "<status/></cib>",
      "test");
  EXPECT_TRUE(cib);
  ipc::ClusterStatus cluster;
  cluster.fencings = {
      {.target = "node3", .action = "off", .client = "mainstay", .origin = "node1"}};
  const fencing::PastFencing failed{.target = "node2",
                                    .action = "reboot",
                                    .client = "mainstayd",
                                    .origin = "node1",
                                    .delegate = {},
                                    .succeeded = false,
                                    .reason = "ipmi2 from node1: no answer",
                                    .ended = {}};
  fencing::PastFencing done = failed;
  done.succeeded = true;
  done.reason.clear();
  done.delegate = "node1";
  fencing::PastFencing open = failed;
  open.target = "node4";
  cluster.past_fencings = {failed, done, open};
  const auto view = make_status_view(*cib, cluster, LocalTime{});
  EXPECT_TRUE(view);
  return *view;
}

TEST(CrmMonXml, HasTheHistoryOfFencing) {
  const std::string xml = mon_xml(view_with_fencings(), everything(), "crm_mon");
  EXPECT_TRUE(grep(xml, "fence_event action=.off. target=.node3. .*status=.pending.")) << xml;
  EXPECT_TRUE(grep(xml, "target=.node2. .*status=.success. delegate=.node1. completed=")) << xml;
  EXPECT_TRUE(grep(xml, "status=.failed. exit-reason=.ipmi2 from node1: no answer.")) << xml;
  EXPECT_FALSE(grep(xml_of(node("1", kMember, "")), "fence_history"));
}

TEST(CrmMonText, TellsOfFencingWhatIsOfInterest) {
  const StatusView view = view_with_fencings();
  const std::string text = mon_text(view, {});
  EXPECT_TRUE(grep(text, "^Failed Fencing Actions:")) << text;
  EXPECT_TRUE(grep(text, "reboot of node4 .*failed .ipmi2 from node1: no answer.")) << text;
  EXPECT_FALSE(grep(text, "node2")) << text;  // it was fenced in the end
  EXPECT_TRUE(grep(text, "turning off of node3 pending")) << text;
  EXPECT_TRUE(grep(mon_text(view, everything()), "node2 .*successful"));
  MonOptions none;
  ASSERT_TRUE(none.sections.exclude("fencing"));
  EXPECT_FALSE(grep(mon_text(view, none), "fencing"));
}

/// node1 has the promoted instance, whose monitor has failed; node2 has the other.
std::string text_with(const std::function<void(MonOptions&)>& choose) {
  const std::string failed =
      "<lrm_rsc_op id='S_last_failure_0' operation_key='S_monitor_10000' operation='monitor' "
      "interval='10000' rc-code='1' op-status='0' call-id='7' exec-time='1500' "
      "exit-reason='no answer' last-rc-change='0' transition-key='1:1:8:x' "
      "transition-magic='0:1;1:1:8:x'/>";
  return shown(
      node("1", kMember, promoted() + failed) + node("2", kMember, operation("start", 0, 0, 1)), "",
      [&](const StatusView& view) {
        MonOptions options;
        options.sections = {};
        choose(options);
        return mon_text(view, options);
      });
}

TEST(CrmMonText, TellsWhatIsAskedFor) {
  struct Case {
    std::function<void(MonOptions&)> choose;
    const char* text;
  };
  const std::vector<Case> cases = {
      {[](auto& show) { show.sections.add(Section::nodes); },
       "Node List:\n  * Online: [ node1 node2 ]\n"},
      {[](auto& show) {
         show.sections.add(Section::nodes);
         show.detail = true;
       },
       "Node List:\n  * Node node1 (1): online, feature set <3.15.1\n"
       "  * Node node2 (2): online, feature set <3.15.1\n"},
      {[](auto& show) {
         show.sections.add(Section::resources);
         show.only.nodes = {"node2"};
       },
       "Active Resources:\n  * Clone Set: C [S] (promotable):\n    * Unpromoted: [ node2 ]\n"},
      {[](auto& show) {
         show.sections.add(Section::resources);
         show.only.resources = {"other"};
       },
       "Active Resources:\n  * No active resources\n"},
      {[](auto& show) { show.sections.add(Section::failures); },
       "Failed Resource Actions:\n  * S 10s-interval monitor on node1 returned 'error' (no answer) "
       "after 1.500s\n"},
      {[](auto& show) {
         show.sections.add(Section::failures);
         show.detail = true;
       },
       "Failed Resource Actions:\n  * S_monitor_10000 on node1 'error' (1): call=7, "
       "status='complete', exitreason='no answer'\n"},
      {[](auto& show) {
         show.sections.add(Section::operations);
         show.only.nodes = {"node2"};
         show.timing = true;
       },
       "Operations:\n  * Node: node2:\n    * S: migration-threshold=1000000:\n"
       "      * (1) start: rc=0 (ok)\n"}};
  for (const Case& each : cases) {
    EXPECT_EQ(text_with(each.choose), each.text);
  }
}

TEST(CrmMonText, CountsResourcesOfAKind) {
  const std::string text = text_with([](auto& show) {
    show.sections.add(Section::nodes);
    show.by_node = show.brief = true;
  });
  EXPECT_TRUE(grep(text, "Node node2: online:$")) << text;
  EXPECT_TRUE(grep(text, "[*] 1\t.ocf:pacemaker:Stateful.:\tActive $")) << text;
}

}  // namespace
}  // namespace mainstay::report
