// SPDX-License-Identifier: Apache-2.0
// Command lines and how they end: what the configuration holds afterwards, or why they are refused.
#include <gmock/gmock.h>

#include <optional>

#include "core/cib_edit/resources.h"
#include "core/hosts/sbd.h"
#include "core/hosts/verbs.h"
#include "tests/support/cib_builder.h"
#include "tests/unit/cib_edit/small_cluster.h"
#include "tests/unit/cli/typed.h"

namespace mainstay::cli {
namespace {

using testing::HasSubstr;
using testing::Not;

/// Resources A, B and C, the group g of G1 and G2, devices f1 and f2 for node1, a tag, a role.
Snapshot cluster() {
  using test::Element;
  const auto monitored = [](const std::string& id, const char* agent = "ocf:pacemaker:Dummy") {
    return test::primitive(id, agent).op("monitor", "10s", {{"id", id + "-monitor"}});
  };
  const Element permission("acl_permission", {{"id", "p"}, {"kind", "read"}, {"reference", "B"}});
  const Element acls("acls", {},
                     {Element("acl_role", {{"id", "r"}}, {permission}),
                      Element("acl_target", {{"id", "u"}}, {Element("role", {{"id", "r"}})})});
  const Element alert("alert", {{"id", "al"}, {"path", "/x"}},
                      {Element("recipient", {{"id", "al-r"}, {"value", "v"}})});
  const test::Cib cib{
      .epoch = 1,
      .attributes = {{"crm_feature_set", "3.16.2"}},
      .property_set_id = "cib-bootstrap-options",
      .nodes = test::nodes(2),
      .resources = {monitored("A"), monitored("B"), monitored("C"),
                    test::group("g", {monitored("G1"), monitored("G2")}),
                    monitored("f1", "stonith:fence_ipmilan"),
                    monitored("f2", "stonith:fence_ipmilan")},
      .constraints = {test::location(
                          "c1", "C",
                          test::rule("r1", "1", test::expression("e1", "rack", "eq", "1"))),
                      test::order("o1", "A", "B")},
      .sections = {Element("tags", {}, {test::tag("t", {"A", "g"})}), acls,
                   test::fencing_topology({test::fencing_level("l1", 1, "node1", "f1,f2"),
                                           test::fencing_level("l2", 2, "node1", "f1")}),
                   Element("alerts", {}, {alert})}};
  return {.cib = cib.document()};
}

struct Line {
  const char* typed;
  const char* is_there = "";
  const char* is_gone = "no such text";
  const char* refusal = "";  ///< of a line that is refused
};

class Grammar : public testing::TestWithParam<Line> {};

TEST_P(Grammar, EndsAsWithPcs) {
  const Line& line = GetParam();
  Snapshot at = cluster();
  const auto answer = answer_to(at, cib_edit::args(line.typed));
  const std::string refusal = answer ? "" : answer.error().context;
  EXPECT_EQ(refusal.empty(), std::string_view(line.refusal).empty()) << line.typed << refusal;
  EXPECT_THAT(refusal, HasSubstr(line.refusal)) << line.typed;
  if (answer) {
    cib_edit::must_apply(at.cib, std::get<CibChange>(*answer));
    const std::string text = at.cib.compact_text();
    EXPECT_THAT(text, HasSubstr(line.is_there)) << line.typed;
    EXPECT_THAT(text, Not(HasSubstr(line.is_gone))) << line.typed;
  }
}

Line refused(const char* typed, const char* why) {
  return {.typed = typed, .refusal = why};
}

INSTANTIATE_TEST_SUITE_P(
    Operations, Grammar,
    testing::Values(refused("resource op add A monitr interval=9s", "'monitr' is not a valid"),
                    refused("resource op add A monitor interval=9 s", "missing value of 's'"),
                    refused("resource op add A monitor interval=9 seconds", "such as interval=30s"),
                    refused("resource op add A monitor intervall=9s", "'intervall'"),
                    refused("resource op add A monitor interval=9s interval-origin=1 start-delay=2",
                            "Only one of"),
                    Line{"resource op add A monitr interval=9s --force", "name=\"monitr\""},
                    Line{"resource op add A monitor interval=9s OCF_CHECK_LEVEL=10",
                         "\"A-monitor-interval-9s-OCF_CHECK_LEVEL-10\""}));

INSTANTIATE_TEST_SUITE_P(
    Constraints, Grammar,
    testing::Values(
        Line{"constraint location %A prefers node1=5", "id=\"location-A-node1-5\" rsc=\"A\""},
        Line{"constraint location A prefers node1 node1", "location-A-node1-INFINITY"},
        refused("constraint location add B A node1 5", "'B' is already in use"),
        refused("constraint location add x A node1 5 resource-discovery=maybe", "'maybe'"),
        refused("constraint location remove o1", "Unable to find constraint - 'o1'"),
        refused("constraint location A rule rack gt integer x", "invalid integer value 'x'"),
        refused("constraint location A rule rack gt version x", "invalid version value 'x'"),
        refused("constraint location A rule date-spec hours=25", "invalid hours '25'"),
        refused("constraint location A rule date-spec hours=16-9", "invalid hours '16-9'"),
        refused("constraint location A rule date in_range 2027-01-01 to duration weeks=x",
                "invalid weeks 'x'"),
        refused("constraint location A rule date in_range 2027-01-01 to 2026-01-01",
                "not sooner than"),
        Line{"constraint location A rule date-spec hours=9-16 weekdays=1-5",
             "hours=\"9-16\" weekdays=\"1-5\""},
        Line{"constraint rule add c1 id=r2 rack eq 2", "</rsc_location><rsc_order id=\"o1\""},
        Line{"constraint colocation add A with B influence=false", "influence=\"false\""},
        refused("constraint colocation add", "Usage: constraint colocation add")));

INSTANTIATE_TEST_SUITE_P(
    Groups, Grammar,
    testing::Values(
        refused("resource group add g G1", "already present in group 'g'"),
        refused("resource group add g A --before=G1 --after=G2", "both --before"),
        Line{"resource group add h G1", "<group id=\"h\"><primitive id=\"G1\""},
        refused("resource group add h G1 G2", "Run 'mainstay resource ungroup g' first"),
        Line{"resource ungroup g", "<tag id=\"t\"><obj_ref id=\"A\"/></tag>", "<group"}));

INSTANTIATE_TEST_SUITE_P(
    FencingLevels, Grammar,
    testing::Values(Line{"stonith level add 3 attrib%rack=2 f1 f2", "id=\"fl-rack-3\""},
                    Line{"stonith level add 3 regexp%node[12] f1,f2", "id=\"fl-node12-3\""},
                    Line{"stonith level add 3 %node1 f1",
                         "id=\"fl-node1-3\" index=\"3\" target=\"node1\""},
                    refused("stonith level add 3 rack%node1 f1", "'rack' is not an allowed type"),
                    Line{"stonith level remove 1 target node1 stonith f1 f2", "l2", "l1"},
                    Line{"stonith level remove 1 node1 f1,f2", "l2", "l1"},
                    refused("stonith level remove 1 stonith f1", "no matching fencing level"),
                    Line{"stonith level clear stonith f1", "l1", "l2"},
                    Line{"stonith level clear f1", "l1", "l2"},
                    Line{"stonith level clear node1", "", "l1"}));

INSTANTIATE_TEST_SUITE_P(
    Labels, Grammar,
    testing::Values(refused("tag update t add A", "already in the tag 't'"),
                    refused("tag update t", "Specify at least one id"),
                    refused("tag update t remove A --before=g", "without ids to add"),
                    Line{"tag update t add A --after=g", "<obj_ref id=\"g\"/><obj_ref id=\"A\"/>"},
                    refused("acl user create v r r", "specified more than once"),
                    Line{"acl role unassign r from user u", "<acl_target id=\"u\""},
                    Line{"acl role delete r --autodelete", "", "acl_target"},
                    refused("alert update al path=", "'path' cannot be empty"),
                    refused("alert update al id=x", "Unexpected parameter 'id=x'"),
                    refused("alert recipient add al value=v", "already exists"),
                    Line{"alert recipient add al value=v --force", "al-recipient"}));

INSTANTIATE_TEST_SUITE_P(
    OtherNodes, Grammar,
    testing::Values(Line{"cluster node clear node2", "uname=\"node1\"", "uname=\"node2\""},
                    refused("client local-auth", "can use the cluster without logging in")));

INSTANTIATE_TEST_SUITE_P(
    RolesAsOptions, Grammar,
    testing::Values(Line{"constraint colocation add A with B INFINITY with-rsc-role=Master",
                         R"(with-rsc-role="Promoted")", " rsc-role"},
                    refused("constraint colocation add A with B rsc-role=Boss",
                            "invalid role value")));

INSTANTIATE_TEST_SUITE_P(
    Tickets, Grammar,
    testing::Values(Line{"booth ticket standby db", R"(<ticket_state id="db" standby="true"/>)"},
                    refused("booth ticket standby d'b", "not a valid ticket name")));

TEST(GrammarOfUpdate, ChangesTheOperationThatIsMeant) {
  const Snapshot at = cluster();
  const auto after = [&](const std::string& typed) -> std::string {
    const auto arguments = cib_edit::parse_create(cib_edit::args("A - " + typed));
    const auto change = arguments ? cib_edit::update_resource(at.cib, *arguments, std::nullopt)
                                  : Result<CibChange>(arguments.error());
    cib::Document cib = at.cib;
    return !change                                    ? "refused: " + change.error().context
           : cib.apply(change->edits, {}, WallTime{}) ? cib_edit::part(cib, "operations")
                                                      : "refused by the CIB";
  };
  EXPECT_THAT(after("op monitor timeout=9s"), HasSubstr("interval=\"10s\" timeout=\"9s\""));
  EXPECT_THAT(after("op monitor interval=20s"), Not(HasSubstr("10s")));
  EXPECT_THAT(after("op monitor interval=20s monitor interval=30s"),
              testing::AllOf(HasSubstr("20s"), HasSubstr("30s"), Not(HasSubstr("10s"))));
  EXPECT_THAT(after("op monitor interval=10s role=Promoted"), HasSubstr("already specified"));
  for (const char* const mistyped :
       {"op monitr interval=10s", "op monitor interval=10 s", "op monitor intervall=10s", "op"}) {
    EXPECT_THAT(after(mistyped), HasSubstr("refused: ")) << mistyped;
  }
}

TEST(GrammarOfDelete, TakesAwayWhatNamesTheResource) {
  Snapshot at = cluster();
  cib_edit::must_apply(at.cib, cib_edit::delete_resources(at.cib, {"f1"}));
  cib_edit::must_apply(at.cib, cib_edit::delete_resources(at.cib, {"B"}));
  const std::string text = at.cib.compact_text();
  EXPECT_THAT(text, HasSubstr("devices=\"f2\""));
  for (const char* const gone : {"l2", "o1", "acl_permission"}) {
    EXPECT_THAT(text, Not(HasSubstr(gone)));
  }
}

TEST(GrammarOfSbd, GivesEachHostItsDisks) {
  const auto steps =
      enable_sbd({"n1", "n2"}, cib_edit::args("device=/dev/b@n2 device=/dev/a device=/dev/c "
                                              "SBD_WATCHDOG_TIMEOUT=7"));
  ASSERT_TRUE(steps) << steps.error().context;
  ASSERT_EQ(steps->size(), 3U);
  EXPECT_THAT(*command_for(std::get<NodeCommand>(steps->front().action)),
              testing::Contains("SBD_DEVICE=\"/dev/a;/dev/c\""));
  EXPECT_THAT(steps->front().hosts, testing::ElementsAre("n1"));
  EXPECT_THAT(*command_for(std::get<NodeCommand>((*steps)[1].action)),
              testing::Contains("SBD_WATCHDOG_TIMEOUT=\"7\""));
  for (const char* const wrong : {"", "device=/dev/a@n3", "device=$(x)", "SBD_OPTS=-v"}) {
    EXPECT_FALSE(enable_sbd({"n1", "n2"}, cib_edit::args(wrong))) << wrong;
  }
}

TEST(GrammarOfSbd, ANewHostTakesTheSettingsOfAnOldOne) {
  const auto script = [](const char* given) {
    const auto steps = join_sbd("n3", "SBD_DEVICE=\"/dev/a;/dev/b\"\nSBD_WATCHDOG_TIMEOUT=7\n",
                                cib_edit::args(given));
    return steps && steps->size() == 1 ? *command_for(std::get<NodeCommand>(steps->front().action))
                                       : Strings{};
  };
  EXPECT_THAT(script(""), testing::Contains("SBD_DEVICE=\"/dev/a;/dev/b\""));
  EXPECT_THAT(script(""), testing::Contains("SBD_WATCHDOG_TIMEOUT=\"7\""));
  EXPECT_THAT(script("device=/dev/c"), testing::Contains("SBD_DEVICE=\"/dev/c\""));
  EXPECT_THAT(script("watchdog=/dev/w"), testing::Contains("SBD_WATCHDOG_DEV=\"/dev/w\""));
}

}  // namespace
}  // namespace mainstay::cli
