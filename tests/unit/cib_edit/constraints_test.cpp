// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/constraints.h"

#include <gmock/gmock.h>

#include "core/cib_edit/bans.h"
#include "core/cib_edit/groups.h"
#include "core/cib_edit/locations.h"
#include "core/cib_edit/resource_sets.h"
#include "core/cib_edit/resources.h"
#include "core/cib_edit/settings.h"
#include "core/report/config/constraint_text.h"
#include "core/report/config/properties.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cib_edit {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

cib::Document vip_and_web() {
  auto cib = two_nodes();
  must_apply(cib, create(cib, "VIP ocf:heartbeat:IPaddr2 ip=192.168.56.10"));
  must_apply(cib, create(cib, "Web systemd:apache2", false));
  return cib;
}

TEST(Constraints, ArePrintedAsPcsPrintsThem) {
  auto cib = vip_and_web();
  must_apply(cib, add_colocation(cib, args("Web with VIP INFINITY"), false));
  const auto order = add_order(cib, args("VIP then Web"), false);
  must_apply(cib, order);
  EXPECT_EQ(order->messages,
            Strings{"Adding VIP Web (kind: Mandatory) (Options: first-action=start "
                    "then-action=start)"});
  must_apply(cib, add_location(cib, args("VIP prefers node1=50"), false));
  must_apply(cib, add_location(cib, args("Web avoids node2"), false));
  EXPECT_EQ(report::constraint_text(cib, {.full = true}),
            "Location Constraints:\n"
            "  Resource: VIP\n"
            "    Enabled on:\n"
            "      Node: node1 (score:50) (id:location-VIP-node1-50)\n"
            "  Resource: Web\n"
            "    Disabled on:\n"
            "      Node: node2 (score:-INFINITY) (id:location-Web-node2--INFINITY)\n"
            "Ordering Constraints:\n"
            "  start VIP then start Web (kind:Mandatory) (id:order-VIP-Web-mandatory)\n"
            "Colocation Constraints:\n"
            "  Web with VIP (score:INFINITY) (id:colocation-Web-VIP-INFINITY)\n"
            "Ticket Constraints:\n");
}

TEST(Constraints, NameAMissingResource) {
  const auto cib = vip_and_web();
  EXPECT_EQ(add_colocation(cib, args("Nope with VIP"), false).error().context,
            "Resource 'Nope' does not exist");
  EXPECT_EQ(add_order(cib, args("VIP then Nope"), false).error().context,
            "Resource 'Nope' does not exist");
}

TEST(Constraints, RefuseAScoreThatIsNoScore) {
  const auto cib = vip_and_web();
  EXPECT_THAT(add_location(cib, args("VIP prefers node1=much"), false).error().context,
              HasSubstr("invalid score 'much'"));
  EXPECT_THAT(add_colocation(cib, args("Web with VIP much"), false).error().context,
              HasSubstr("invalid score 'much'"));
}

TEST(Constraints, OfOrderMayHaveAScoreInsteadOfAKind) {
  auto cib = vip_and_web();
  const auto change = add_order(cib, args("start VIP then stop Web score=0"), false);
  must_apply(cib, change);
  EXPECT_THAT(change->messages.front(), HasSubstr("(score: 0)"));
  EXPECT_THAT(cib.text(), HasSubstr("<rsc_order id=\"order-VIP-Web-0\""));
  EXPECT_THAT(cib.text(), HasSubstr("score=\"0\""));
  EXPECT_THAT(add_order(cib, args("VIP then Web score=much"), false).error().context,
              HasSubstr("invalid score 'much'"));
  EXPECT_FALSE(add_order(cib, args("VIP then Web score=0 kind=Optional"), false));
}

TEST(Constraints, AreNotStoredTwice) {
  auto cib = vip_and_web();
  must_apply(cib, add_order(cib, args("start VIP then stop Web kind=Optional"), false));
  EXPECT_THAT(add_order(cib, args("VIP then stop Web"), false).error().context,
              HasSubstr("duplicate constraint already exists"));
  must_apply(cib, add_order(cib, args("VIP then Web"), false));
}

TEST(Constraints, ThatCouldNeverBeHeededAreRefused) {
  cib::Document cib = two_nodes();
  for (const char* name : {"A", "B", "C"}) {
    must_apply(cib, create(cib, std::string(name) + " ocf:heartbeat:IPaddr2 ip=10.0.0.1"));
  }
  must_apply(cib, add_order(cib, args("A then B"), false));
  must_apply(cib, add_order(cib, args("B then C"), false));
  const std::string reason =
      "Constraint 'order-C-A-mandatory' cannot be satisfied: start C before start A contradicts "
      "constraint 'order-A-B-mandatory' and constraint 'order-B-C-mandatory'";
  EXPECT_EQ(add_order(cib, args("C then A"), false).error().context,
            reason + ", use --force to override");
  const auto forced = add_order(cib, args("C then A"), true);
  ASSERT_TRUE(forced) << forced.error().context;
  EXPECT_EQ(forced->warnings, Strings{reason});
  EXPECT_TRUE(add_order(cib, args("A then C"), false));
  must_apply(cib, forced);
  EXPECT_TRUE(add_order(cib, args("A then C"), false)) << "what was there before is no news";
}

TEST(Constraints, ThatContradictAGroupAreNamed) {
  cib::Document cib = two_nodes();
  for (const char* name : {"A", "B"}) {
    must_apply(cib, create(cib, std::string(name) + " ocf:heartbeat:IPaddr2 ip=10.0.0.1"));
  }
  cib::Document grouped = cib;
  must_apply(grouped, add_to_group(grouped, "G", {"A", "B"}, "", ""));
  EXPECT_EQ(
      add_order(grouped, args("B then A"), false).error().context,
      "Constraint 'order-B-A-mandatory' cannot be satisfied: start B before start A contradicts "
      "the order of group 'G', use --force to override");
  must_apply(cib, add_order(cib, args("B then A"), false));
  const auto late = add_to_group(cib, "G", {"A", "B"}, "", "");
  ASSERT_TRUE(late);
  EXPECT_THAT(late->warnings, testing::ElementsAre(HasSubstr("the order of group 'G'")));
}

TEST(Location, ReplacesTheScoreOfTheSameNode) {
  auto cib = vip_and_web();
  must_apply(cib, add_location(cib, args("VIP prefers node1"), false));
  must_apply(cib, add_location(cib, args("VIP prefers node1"), false));
  must_apply(cib, add_location(cib, args("VIP avoids node1=7"), false));
  EXPECT_THAT(part(cib, "constraints"), Not(HasSubstr("\"INFINITY\"")));
  EXPECT_THAT(part(cib, "constraints"), HasSubstr("score=\"-7\""));
  EXPECT_FALSE(add_location(cib, args("VIP prefers nodeX"), false));
}

TEST(Constraints, AreDeletedById) {
  auto cib = vip_and_web();
  must_apply(cib, add_order(cib, args("VIP then Web id=mine"), false));
  must_apply(cib, delete_constraints(cib, {"mine"}));
  EXPECT_EQ(delete_constraints(cib, {"mine"}).error().context,
            "Unable to find constraint - 'mine'");
}

TEST(Constraints, LoseOneResourceAndKeepTheOthers) {
  auto cib = two_nodes();
  for (const char* name : {"A", "B", "C"}) {
    must_apply(cib, create(cib, std::string(name) + " systemd:" + name, false));
  }
  must_apply(
      cib, add_resource_sets(cib, "rsc_order", args("A B set C setoptions kind=Optional"), false));
  EXPECT_THAT(part(cib, "constraints"),
              HasSubstr("<rsc_order id=\"order_set_AABBCC\" kind=\"Optional\"><resource_set "
                        "id=\"order_set_AABBCC_set\"><resource_ref id=\"A\"/>"));
  EXPECT_THAT(add_resource_sets(cib, "rsc_order", args("A B set C"), false).error().context,
              HasSubstr("duplicate constraint"));
  must_apply(cib, delete_resources(cib, {"A"}));
  EXPECT_THAT(part(cib, "constraints"), Not(HasSubstr("\"A\"")));
  must_apply(cib, delete_resources(cib, {"C"}));
  EXPECT_THAT(part(cib, "constraints"),
              HasSubstr("_set\"><resource_ref id=\"B\"/></resource_set></rsc_order>"));
  must_apply(cib, delete_orders(cib, {"B"}));
  EXPECT_THAT(cib.compact_text(), HasSubstr("<constraints/>"));
}

TEST(Constraints, OfTicketsAndRolesAreWrittenAsPcsDoes) {
  auto cib = vip_and_web();
  must_apply(cib, add_ticket(cib, args("T1 master Web loss-policy=stop"), false));
  EXPECT_THAT(part(cib, "constraints"),
              HasSubstr("<rsc_ticket ticket=\"T1\" rsc=\"Web\" rsc-role=\"Promoted\" "
                        "loss-policy=\"stop\" id=\"ticket-T1-Web-Promoted\"/>"));
  must_apply(cib, delete_tickets(cib, "T1", "Web"));
  EXPECT_FALSE(delete_tickets(cib, "T1", "Web"));
  must_apply(cib, add_colocation(cib, args("Web with master VIP"), false));
  EXPECT_THAT(part(cib, "constraints"),
              HasSubstr("rsc-role=\"Started\" with-rsc-role=\"Promoted\""));
  must_apply(cib, delete_colocations(cib, "VIP", "Web"));
  EXPECT_THAT(cib.compact_text(), HasSubstr("<constraints/>"));
}

TEST(Location, IsForAPatternOrByARule) {
  auto cib = vip_and_web();
  must_apply(cib, add_location(cib, args("regexp%D[0-9] prefers node1"), false));
  EXPECT_THAT(part(cib, "constraints"),
              HasSubstr("id=\"location-D0-9-node1-INFINITY\" rsc-pattern=\"D[0-9]\""));
  must_apply(
      cib, add_location_rule(cib, args("Web rule score=-INFINITY pingd lt 1 or not_defined pingd"),
                             false));
  EXPECT_THAT(
      part(cib, "constraints"),
      HasSubstr("<rsc_location id=\"location-Web\" rsc=\"Web\"><rule id=\"location-Web-rule\" "
                "boolean-op=\"or\" score=\"-INFINITY\"><expression id=\"location-Web-rule-expr\" "
                "operation=\"lt\" attribute=\"pingd\" value=\"1\"/><expression "
                "id=\"location-Web-rule-expr-1\" operation=\"not_defined\" attribute=\"pingd\"/>"
                "</rule></rsc_location>"));
  EXPECT_THAT(report::location_text(cib, {}), HasSubstr("  Resource pattern: D[0-9]\n"));
  must_apply(cib, add_rule_to_location(cib, args("location-Web score=5 defined cpu")));
  EXPECT_FALSE(delete_rules(cib, {"location-Web"}));
  must_apply(cib, delete_rules(cib, {"location-Web-rule"}));
  EXPECT_THAT(part(cib, "constraints"), HasSubstr("attribute=\"cpu\""));
  must_apply(cib, delete_constraints(cib, {"location-Web-rule-1"}));
  EXPECT_THAT(part(cib, "constraints"), Not(HasSubstr("location-Web")));
}

TEST(Ban, EndsWithItsLifetime) {
  auto cib = vip_and_web();
  const WallTime noon(std::chrono::hours(12));
  must_apply(cib, ban(cib, "Web", "node1", noon));
  EXPECT_THAT(part(cib, "constraints"), HasSubstr("operation=\"lt\" end=\"1970-01-01 12:00:00Z\""));
  const auto clear_at = [&](WallTime now) {
    return clear_bans(cib, "Web", "node1", LocalTime{.utc = now})->edits.size();
  };
  EXPECT_EQ(clear_at(noon - std::chrono::minutes(1)), 0U);
  EXPECT_EQ(clear_at(noon + std::chrono::minutes(1)), 1U);
}

TEST(Ban, MayLastForCenturies) {
  using namespace std::chrono_literals;
  auto cib = vip_and_web();
  must_apply(cib, ban(cib, "Web", "node1", WallTime(std::chrono::sys_days(2500y / 1 / 1))));
  EXPECT_THAT(part(cib, "constraints"), HasSubstr("end=\"2500-01-01 00:00:00Z\""));
}

TEST(Ban, IsTakenBackByClear) {
  auto cib = vip_and_web();
  const std::string before = cib.compact_text().substr(cib.compact_text().find("<constraints"));
  must_apply(cib, ban(cib, "VIP", "node1"));
  must_apply(cib, prefer(cib, "VIP", "node2"));
  EXPECT_THAT(cib.compact_text(), HasSubstr("id=\"cli-ban-VIP-on-node1\" rsc=\"VIP\" "
                                            "role=\"Started\" node=\"node1\" score=\"-INFINITY\""));
  must_apply(cib, clear_bans(cib, "VIP", ""));
  EXPECT_EQ(cib.compact_text().substr(cib.compact_text().find("<constraints")), before);
}

TEST(Ban, EndsWhereAResourceIsMovedTo) {
  auto cib = vip_and_web();
  must_apply(cib, ban(cib, "VIP", "node1"));
  must_apply(cib, ban(cib, "VIP", "node2"));
  must_apply(cib, prefer(cib, "VIP", "node2"));
  EXPECT_THAT(cib.compact_text(), HasSubstr("cli-ban-VIP-on-node1"));
  EXPECT_THAT(cib.compact_text(), Not(HasSubstr("cli-ban-VIP-on-node2")));
}

TEST(Properties, AreSetAndUnset) {
  auto cib = two_nodes();
  must_apply(cib, set_properties(cib, {{"stonith-enabled", "false"}}, false));
  EXPECT_EQ(report::property_text(cib, {}), "Cluster Properties:\n stonith-enabled: false\n");
  must_apply(cib, set_properties(cib, {{"no-quorum-policy", "stop"}}, false));
  must_apply(cib, unset_properties(cib, {"stonith-enabled"}, false));
  EXPECT_EQ(report::property_text(cib, {}), "Cluster Properties:\n no-quorum-policy: stop\n");
  EXPECT_FALSE(unset_properties(cib, {"stonith-enabled"}, false));
}

TEST(Properties, RefuseUnknownNamesAndValues) {
  const auto cib = two_nodes();
  EXPECT_THAT(set_properties(cib, {{"foo", "1"}}, false).error().context,
              HasSubstr("invalid cluster property option 'foo', allowed options are: "));
  EXPECT_THAT(set_properties(cib, {{"stonith-enabled", "maybe"}}, false).error().context,
              HasSubstr("'maybe' is not a valid stonith-enabled value"));
  EXPECT_FALSE(set_properties(cib, {{"no-quorum-policy", "maybe"}}, false));
}

TEST(Node, StandbyIsAnAttributeOfTheNode) {
  auto cib = two_nodes();
  const std::string before = part(cib, "nodes");
  must_apply(cib, set_node_attribute(cib, {"node1"}, "standby", "on"));
  EXPECT_THAT(cib.compact_text(),
              HasSubstr("<instance_attributes id=\"nodes-1\"><nvpair id=\"nodes-1-standby\" "
                        "name=\"standby\" value=\"on\"/>"));
  must_apply(cib, set_node_attribute(cib, {"node1"}, "standby", ""));
  EXPECT_EQ(part(cib, "nodes"), before);
  EXPECT_EQ(set_node_attribute(cib, {"nodeX"}, "standby", "on").error().context,
            "Node 'nodeX' does not appear to exist in configuration");
}

TEST(Warnings, IndentedLinesBecomeSentences) {
  EXPECT_EQ(as_sentences({"One.\n\tTwo\n\tThree", "unchanged"}),
            (Strings{"One. Two. Three", "unchanged"}));
}

}  // namespace
}  // namespace mainstay::cib_edit
