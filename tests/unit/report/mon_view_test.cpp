// SPDX-License-Identifier: Apache-2.0
// crm_mon's XML, asked as agents ask it: line by line, with regular expressions.
#include "core/report/status/mon_view.h"

#include <gtest/gtest.h>

#include <functional>
#include <regex>
#include <sstream>

#include "tests/support/cib_builder.h"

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

test::Element stateful() {
  return test::primitive("S", "ocf:pacemaker:Stateful");
}

test::Element node(int id, const test::NodeMembership& membership = test::kOnline,
                   const std::vector<test::HistoryOp>& operations = {}) {
  return test::node_state(id, membership)
      .transient({{"master-S", "5"}})
      .history(stateful(), operations);
}

MonOptions everything() {
  return {.sections = Sections::usual(true)};
}

constexpr test::NodeMembership kPending{"true", "online", "pending", "member"};

/// Two nodes with instances of a promotable clone; node2 with an attribute of its own.
template <typename Show>
std::string shown(const test::Elements& states, const test::NvPairs& attribute, Show show) {
  const test::Cib cib{.epoch = 1,
                      .quorate = true,
                      .attributes = {{"dc-uuid", "1"}},
                      .nodes = {test::node(1), test::node(2).params(attribute)},
                      .resources = {test::clone("C", stateful()).meta({{"promotable", "true"}})},
                      .status = states};
  const cib::Document document = cib.document();  // The view's histories refer to it.
  const auto view = make_status_view(document, {}, LocalTime{});
  EXPECT_TRUE(view);
  return show(*view);
}

std::string mon_xml_of(const test::Elements& states, const test::NvPairs& attribute = {}) {
  return shown(states, attribute,
               [](const StatusView& view) { return mon_xml(view, everything(), "crm_mon"); });
}

std::string verdict_on(const test::Elements& states, const test::NvPairs& attribute = {}) {
  return shown(states, attribute, [](const StatusView& view) {
    const MonSummary verdict = mon_summary(view);
    return (verdict.is_well ? "0 " : "1 ") + verdict.text;
  });
}

constexpr const char* kSoundPromoted =
    "resource.*id=\"S\".* role=\"(Promoted|Master)\".* active=\"true\".* orphaned=\"false\".* "
    "failed=\"false\"";

const test::HistoryOp kStart{.task = "start", .call = 1};
const test::HistoryOp kPromote{.task = "promote", .call = 2};

TEST(CrmMonVerdict, IsOneLineForNagios) {
  EXPECT_EQ(verdict_on({node(1), node(2)}),
            "0 CLUSTER OK: 2 nodes online, 2 resource instances configured\n");
  EXPECT_EQ(verdict_on({node(1), node(2, test::kShutDown)}),
            "1 CLUSTER WARN: offline node: node2\n");
  EXPECT_EQ(verdict_on({node(1), node(2)}, {{"standby", "on"}}),
            "0 CLUSTER OK: 1 node online, 1 standby node, 2 resource instances configured\n");
}

TEST(CrmMonXml, TellsWhoIsPromoted) {
  const std::string with = mon_xml_of({node(1, test::kOnline, {kStart, kPromote})});
  EXPECT_TRUE(grep(with, kSoundPromoted)) << with;
  EXPECT_TRUE(grep(with, "<resource id=\"S\" .* role=\"(Promoted|Master)\"")) << with;
  const std::string without = mon_xml_of({node(1, test::kOnline, {kStart})});
  EXPECT_FALSE(grep(without, "role=\"(Promoted|Master)\"")) << without;
  EXPECT_TRUE(grep(without, "role=\"Unpromoted\"")) << without;
}

TEST(CrmMonXml, AFailedOneIsNotSound) {
  const std::string xml =
      mon_xml_of({node(1, test::kOnline, {kStart, {.task = "promote", .call = 2, .rc = 1}})});
  EXPECT_FALSE(grep(xml, kSoundPromoted)) << xml;
  EXPECT_TRUE(grep(xml, "<resource id=\"S\" .* failed=\"true\"")) << xml;
  EXPECT_TRUE(grep(xml,
                   "<failure op_key=\"S_promote_0\" node=\"node1\" "
                   "exitstatus=\"error\""))
      << xml;
}

TEST(CrmMonXml, WhatIsPendingIsSaid) {
  const std::string xml =
      mon_xml_of({node(1, test::kOnline, {{.task = "start", .rc = 193, .status = -1}})});
  EXPECT_TRUE(grep(xml, "<resource id=\"S\" .* role=\"Starting\"")) << xml;
}

TEST(CrmMonXml, TellsTheStatesOfNodes) {
  const std::string sound = mon_xml_of({node(1), node(2)});
  EXPECT_TRUE(grep(sound,
                   "<node name=\"node2\" .* online=\"true\" standby=\"false\".* "
                   "pending=\"false\" unclean=\"false\".* type=\"member\""))
      << sound;
  const std::string lost = mon_xml_of({node(1), node(2, test::kLost)});
  EXPECT_TRUE(grep(lost, "<node name=\"node2\" .* online=\"false\" .*unclean=\"true\"")) << lost;
  const std::string left = mon_xml_of({node(1), node(2, test::kShutDown)});
  EXPECT_TRUE(grep(left, "<node name=\"node2\" .* online=\"false\" .*unclean=\"false\"")) << left;
  const std::string joining = mon_xml_of({node(1), node(2, kPending)});
  EXPECT_TRUE(grep(joining, "<node name=\"node2\" .*pending=\"true\" unclean=\"false\""))
      << joining;
  const std::string standby = mon_xml_of({node(1), node(2)}, {{"standby", "on"}});
  EXPECT_TRUE(grep(standby, "<node name=\"node2\" .* online=\"true\" standby=\"true\"")) << standby;
}

TEST(CrmMonXml, HasAttributes) {
  const std::string xml = mon_xml_of({node(1)});
  EXPECT_TRUE(grep(xml, "<attribute name=\"master-S\" value=\"5\"/>")) << xml;
}

/// A cluster that has fenced node2 at the second attempt and is at work on node3.
StatusView view_with_fencings() {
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
  const auto view = make_status_view(test::Cib{}.document(), cluster, LocalTime{});
  EXPECT_TRUE(view);
  return *view;
}

TEST(CrmMonXml, HasTheHistoryOfFencing) {
  const std::string xml = mon_xml(view_with_fencings(), everything(), "crm_mon");
  EXPECT_TRUE(grep(xml, "fence_event action=.off. target=.node3. .*status=.pending.")) << xml;
  EXPECT_TRUE(grep(xml, "target=.node2. .*status=.success. delegate=.node1. completed=")) << xml;
  EXPECT_TRUE(grep(xml, "status=.failed. exit-reason=.ipmi2 from node1: no answer.")) << xml;
  EXPECT_FALSE(grep(mon_xml_of({node(1)}), "fence_history"));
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
  const test::HistoryOp failed{
      .id = "S_last_failure_0",
      .task = "monitor",
      .interval_ms = 10'000,
      .call = 7,
      .rc = 1,
      .expected_rc = 8,
      .attributes = {{"exec-time", "1500"}, {"exit-reason", "no answer"}, {"last-rc-change", "0"}}};
  return shown(
      {node(1, test::kOnline, {kStart, kPromote, failed}), node(2, test::kOnline, {kStart})}, {},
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
