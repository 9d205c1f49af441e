// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/resources.h"

#include <gmock/gmock.h>

#include "core/cib/history.h"
#include "core/cib_edit/groups.h"
#include "core/report/config/resource_commands.h"
#include "core/report/config/resource_text.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cib_edit {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

const char* const kVip =
    "VIP ocf:heartbeat:IPaddr2 ip=192.168.56.10 cidr_netmask=24 op monitor interval=10s";

TEST(ResourceCreate, WritesTheElementsOfPcs) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, kVip));
  EXPECT_EQ(
      part(cib, "primitive"),
      "<primitive id=\"VIP\" class=\"ocf\" type=\"IPaddr2\" provider=\"heartbeat\">"
      "<instance_attributes id=\"VIP-instance_attributes\">"
      "<nvpair id=\"VIP-instance_attributes-cidr_netmask\" name=\"cidr_netmask\" value=\"24\"/>"
      "<nvpair id=\"VIP-instance_attributes-ip\" name=\"ip\" value=\"192.168.56.10\"/>"
      "</instance_attributes><operations>"
      "<op name=\"monitor\" interval=\"10s\" id=\"VIP-monitor-interval-10s\"/>"
      "<op name=\"start\" interval=\"0s\" timeout=\"20s\" id=\"VIP-start-interval-0s\"/>"
      "<op name=\"stop\" interval=\"0s\" timeout=\"20s\" id=\"VIP-stop-interval-0s\"/>"
      "</operations></primitive>");
}

TEST(ResourceCreate, TakesTheMonitorOfTheMetaDataWhenNoneIsGiven) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, "VIP ocf:heartbeat:IPaddr2 ip=10.0.0.1"));
  EXPECT_THAT(cib.compact_text(), HasSubstr("<op name=\"monitor\" interval=\"10s\" timeout=\"20s\" "
                                            "id=\"VIP-monitor-interval-10s\"/>"));
}

TEST(ResourceCreate, TakesMonitorsOfEveryDepth) {
  auto cib = two_nodes();
  agent::AgentInfo info = ipaddr2();
  info.actions.push_back({.name = "monitor", .interval = Duration{10'000}, .depth = 20});
  must_apply(cib, create_resource(cib, *parse_create(args("VIP IPaddr2 ip=10.0.0.1")),
                                  {"ocf", "heartbeat", "IPaddr2"}, info));
  EXPECT_THAT(
      part(cib, "operations"),
      HasSubstr("<op name=\"monitor\" interval=\"11\" id=\"VIP-monitor-interval-11\">"
                "<instance_attributes id=\"VIP-monitor-interval-11-instance_attributes\">"));
}

TEST(ResourceCreate, NamesAnUnknownParameterAndTheKnownOnes) {
  const auto cib = two_nodes();
  const auto change = create(cib, "VIP ocf:heartbeat:IPaddr2 ip=10.0.0.1 foo=1");
  ASSERT_FALSE(change);
  EXPECT_EQ(change.error().context,
            "invalid resource option 'foo', allowed options are: 'cidr_netmask', 'ip', 'nic', use "
            "--force to override");
}

TEST(ResourceCreate, NamesAMissingParameter) {
  const auto cib = two_nodes();
  const auto change = create(cib, "VIP ocf:heartbeat:IPaddr2 nic=eth0");
  ASSERT_FALSE(change);
  EXPECT_EQ(change.error().context,
            "required resource option 'ip' is missing (add ip=VALUE), use --force to override");
}

TEST(ResourceCreate, ForceStoresWhatTheMetaDataDoesNotKnowAndWarns) {
  auto cib = two_nodes();
  auto arguments = parse_create(args("VIP ocf:heartbeat:IPaddr2 foo=1"));
  ASSERT_TRUE(arguments);
  arguments->force = true;
  const auto change = create_resource(cib, *arguments, {"ocf", "heartbeat", "IPaddr2"}, ipaddr2());
  must_apply(cib, change);
  EXPECT_EQ(change->warnings.size(), 2U);
  EXPECT_THAT(cib.compact_text(), HasSubstr("name=\"foo\""));
}

TEST(ResourceCreate, OnlyWarnsOfAnOperationThatScriptsCommonlyHave) {
  const auto created = create(two_nodes(), std::string(kVip) + " op restart timeout=120s");
  ASSERT_TRUE(created) << created.error().context;
  EXPECT_THAT(created->warnings, testing::Contains(HasSubstr("'restart'")));
}

TEST(ResourceCreate, RefusesWhatIsMistyped) {
  const auto cib = two_nodes();
  EXPECT_THAT(create(cib, std::string(kVip) + " op monitr interval=9s").error().context,
              HasSubstr("'monitr' is not a valid operation name value, use 'start', 'stop'"));
  EXPECT_THAT(create(cib, "VIP ocf:heartbeat:IPaddr2 ip=1.2.3.4 promotable").error().context,
              HasSubstr("'promotable' is not compatible with 'ocf:heartbeat:IPaddr2'"));
  EXPECT_THAT(parse_create(args("X Dummy op monitor interval=1s interval=2s")).error().context,
              HasSubstr("duplicate option 'interval'"));
  auto beside = parse_create(args(kVip));
  beside->after = "Web";
  EXPECT_THAT(
      create_resource(cib, *beside, {"ocf", "heartbeat", "IPaddr2"}, ipaddr2()).error().context,
      HasSubstr("without --group"));
}

TEST(ResourceCreate, RefusesATakenId) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, kVip));
  const auto again = create(cib, kVip);
  ASSERT_FALSE(again);
  EXPECT_EQ(again.error().context, "'VIP' already exists");
}

TEST(ResourceCreate, RefusesAnImpossibleIntervalAndName) {
  const auto cib = two_nodes();
  const auto change = create(cib, "VIP ocf:heartbeat:IPaddr2 ip=1.2.3.4 op monitor interval=soon");
  ASSERT_FALSE(change);
  EXPECT_THAT(change.error().context, HasSubstr("'soon' is not a valid interval value"));
  EXPECT_FALSE(create(cib, "1st ocf:heartbeat:IPaddr2 ip=1.2.3.4"));
  EXPECT_FALSE(create(cib, "a'b ocf:heartbeat:IPaddr2 ip=1.2.3.4"));
}

TEST(ResourceCreate, PutsGroupMembersInOrder) {
  auto cib = two_nodes();
  for (const char* id : {"A", "C"}) {
    auto arguments = parse_create({id, "ocf:heartbeat:IPaddr2", "ip=1.2.3.4"});
    arguments->group = "grp";
    must_apply(cib, create_resource(cib, *arguments, {"ocf", "heartbeat", "IPaddr2"}, {}));
  }
  auto between = parse_create({"B", "ocf:heartbeat:IPaddr2"});
  between->group = "grp";
  between->after = "A";
  must_apply(cib, create_resource(cib, *between, {"ocf", "heartbeat", "IPaddr2"}, {}));
  const std::string text = cib.compact_text();
  EXPECT_LT(text.find("<primitive id=\"A\""), text.find("<primitive id=\"B\""));
  EXPECT_LT(text.find("<primitive id=\"B\""), text.find("<primitive id=\"C\""));
}

TEST(ResourceCreate, WrapsAClone) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, "C ocf:heartbeat:IPaddr2 ip=1.2.3.4 clone interleave=true"));
  EXPECT_THAT(cib.compact_text(), HasSubstr("<clone id=\"C-clone\"><primitive id=\"C\""));
  EXPECT_THAT(cib.compact_text(), HasSubstr("id=\"C-clone-meta_attributes-interleave\""));
}

TEST(ResourceCreate, NamesAnotherResourceThatHasTheAddress) {
  auto cib = two_nodes();
  const auto first = create(cib, "A ocf:heartbeat:IPaddr2 ip=1.2.3.4");
  EXPECT_THAT(first->warnings, testing::IsEmpty());
  must_apply(cib, first);
  EXPECT_THAT(create(cib, "B ocf:heartbeat:IPaddr2 ip=1.2.3.4")->warnings,
              testing::ElementsAre(HasSubstr("'A', 'B' have the same IP address 1.2.3.4")));
  must_apply(cib, create(cib, "B ocf:heartbeat:IPaddr2 ip=1.2.3.5"));
  EXPECT_THAT(update_resource(cib, *parse_create(args("B - ip=1.2.3.4")), ipaddr2())->warnings,
              testing::ElementsAre(HasSubstr("'A', 'B' have the same IP address 1.2.3.4")));
}

TEST(ResourceUpdate, ChangesAddsAndRemovesParameters) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, kVip));
  auto arguments =
      parse_create(args("VIP - ip=10.0.0.9 cidr_netmask= nic=eth1 op monitor interval=20s"));
  must_apply(cib, update_resource(cib, *arguments, ipaddr2()));
  const std::string text = part(cib, "primitive");
  EXPECT_THAT(text, HasSubstr("name=\"ip\" value=\"10.0.0.9\""));
  EXPECT_THAT(text, HasSubstr("name=\"nic\" value=\"eth1\""));
  EXPECT_THAT(text, Not(HasSubstr("cidr_netmask")));
  EXPECT_THAT(text, HasSubstr("VIP-monitor-interval-20s"));
  EXPECT_THAT(text, Not(HasSubstr("interval=\"10s\"")));
  EXPECT_LT(text.find("name=\"monitor\""), text.find("name=\"start\"")) << "stays in its place";
  EXPECT_FALSE(remove_operation(cib, "VIP"));
  must_apply(cib, remove_operation(cib, "VIP-monitor-interval-20s"));
  EXPECT_THAT(part(cib, "primitive"), Not(HasSubstr("monitor")));
}

TEST(ResourceCommands, MakeTheSameAgain) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, std::string(kVip) + " OCF_CHECK_LEVEL=10 meta priority=5"));
  std::string text = *report::resource_commands_text(cib, {});
  const std::string start = "mainstay resource create --no-default-ops --force ";
  ASSERT_EQ(text.substr(0, start.size()), start);
  text.erase(0, start.size());
  std::erase(text, '\\');
  auto again = two_nodes();
  must_apply(again, create(again, text));
  EXPECT_EQ(part(again, "resources"), part(cib, "resources"));
  must_apply(cib, add_to_group(cib, "G", {"VIP"}, "", ""));
  EXPECT_THAT(*report::resource_commands_text(cib, {"G"}),
              HasSubstr("mainstay resource group add G VIP\n"));
}

TEST(Parameters, AreGivenByTheirOlderNamesToo) {
  agent::AgentInfo info = ipaddr2();
  info.parameters.push_back(
      {.name = "address", .required = true, .deprecated = true, .replaced_with = "ip"});
  EXPECT_TRUE(parameter_complaints(info, {{"address", "10.0.0.1"}}, true).empty());
  EXPECT_EQ(parameter_complaints(info, {{"nic", "eth0"}}, true).size(), 1U);
}

TEST(ResourceUpdate, DoesNotTakeARequiredParameterAway) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, kVip));
  EXPECT_FALSE(update_resource(cib, *parse_create(args("VIP - ip=")), ipaddr2()));
}

TEST(ResourceEnable, TakesBackWhatDisableDid) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, kVip));
  const std::string before = part(cib, "resources");
  must_apply(cib, disable_resources(cib, {"VIP"}));
  EXPECT_THAT(cib.compact_text(), HasSubstr("name=\"target-role\" value=\"Stopped\""));
  must_apply(cib, enable_resources(cib, {"VIP"}));
  EXPECT_EQ(part(cib, "resources"), before);
  EXPECT_EQ(enable_resources(cib, {"Nope"}).error().context,
            "bundle/clone/group/resource/tag 'Nope' does not exist");
}

TEST(ResourceDelete, TakesItsConstraintsAlong) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, kVip));
  cib::Edit edit;
  edit.path = "/cib/configuration/constraints";
  edit.xml = "<rsc_location id='L' rsc='VIP' node='node1' score='1'/>";
  ASSERT_TRUE(cib.apply({edit}, {}, WallTime{}));
  must_apply(cib, delete_resources(cib, {"VIP"}));
  EXPECT_THAT(cib.compact_text(), Not(HasSubstr("VIP")));
  EXPECT_EQ(delete_resources(cib, {"VIP"}).error().context, "Resource 'VIP' does not exist.");
}

TEST(Group, TakesMembersInAndLetsThemGo) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, kVip));
  must_apply(cib, create(cib, "W ocf:heartbeat:IPaddr2 ip=1.2.3.4"));
  must_apply(cib, add_to_group(cib, "grp", {"VIP", "W"}, "", ""));
  EXPECT_THAT(cib.compact_text(), HasSubstr("<group id=\"grp\"><primitive id=\"VIP\""));
  must_apply(cib, remove_from_group(cib, "grp", {}));
  EXPECT_THAT(cib.compact_text(), Not(HasSubstr("<group")));
  EXPECT_THAT(cib.compact_text(), HasSubstr("<primitive id=\"W\""));
}

TEST(ResourceConfig, PrintsWhatPcsPrintsAndHowFailuresAreNoticed) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, kVip));
  EXPECT_EQ(*report::resource_config_text(cib, {}),
            "Resource: VIP (class=ocf provider=heartbeat type=IPaddr2)\n"
            "  Attributes: VIP-instance_attributes\n"
            "    cidr_netmask=24\n"
            "    ip=192.168.56.10\n"
            "  Operations:\n"
            "    monitor: VIP-monitor-interval-10s\n"
            "      interval=10s\n"
            "    start: VIP-start-interval-0s\n"
            "      interval=0s\n"
            "      timeout=20s\n"
            "    stop: VIP-stop-interval-0s\n"
            "      interval=0s\n"
            "      timeout=20s\n"
            "  Monitoring: polling every 10s\n");
}

TEST(ResourceConfig, SaysWhereEventsAreHeard) {
  auto cib = two_nodes();
  must_apply(cib, create(cib, kVip));
  for (const bool watched : {true, false}) {
    cib::OperationRecord monitor;
    monitor.node = watched ? "node1" : "node2";
    monitor.resource = "VIP";
    monitor.agent = {"ocf", "heartbeat", "IPaddr2"};
    monitor.operation = "monitor";
    monitor.interval = Duration{10'000};
    monitor.transition_key = "1:1:0:00000000-0000-0000-0000-000000000000";
    monitor.watched = watched;
    cib::record_operation(cib, monitor);
  }
  EXPECT_THAT(*report::resource_config_text(cib, {"VIP"}),
              HasSubstr("  Monitoring: events (on node1) and polling every 10s\n"));

  cib::record_operation(cib, {.node = "node1",
                              .resource = "VIP",
                              .agent = {"ocf", "heartbeat", "IPaddr2"},
                              .operation = "stop",
                              .transition_key = "2:1:0:00000000-0000-0000-0000-000000000000",
                              .call_id = 2});
  EXPECT_THAT(*report::resource_config_text(cib, {"VIP"}),
              HasSubstr("  Monitoring: polling every 10s\n"));
}

}  // namespace
}  // namespace mainstay::cib_edit
