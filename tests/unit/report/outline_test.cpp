// SPDX-License-Identifier: Apache-2.0
// The layout of plans: the summary, the order by impact, groups, and the warnings of a change.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/json.h"
#include "core/forecast/assumptions.h"
#include "core/report/plan/change_plan.h"
#include "tests/unit/report/running_cluster.h"

namespace mainstay::report {
namespace {

using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

/// node1 runs the group Site, Backup, which only it may run, and an instance of Ping.
test::Cib site_on_node1() {
  using test::primitive;
  return test::two_nodes(
      {test::clone("Pings", primitive("Ping")),
       test::group("Site", {primitive("VIP"), primitive("FS"), primitive("Web")}),
       primitive("Backup")},
      {test::location("backup-not-node2", "Backup", "node2", "-INFINITY")},
      {test::node_running(1, {"Ping", "VIP", "FS", "Web", "Backup"}),
       test::node_running(2, {"Ping"}, {"VIP", "FS", "Web", "Backup"})});
}

cib_edit::CibChange appending(const std::string& path, const test::Element& element) {
  cib_edit::CibChange change;
  change.edits = {{.kind = cib::Edit::Kind::create, .path = path, .xml = element.xml()}};
  return change;
}

ChangePlan planned(const test::Cib& cib, const cib_edit::CibChange& change,
                   const forecast::Assumptions& events = {}) {
  const auto plan = plan_change(cib.document(), change, {}, events);
  EXPECT_TRUE(plan) << plan.error().context;
  return plan ? *plan : ChangePlan();
}

TEST(PlanOutline, BeginsWithASummaryAndListsOutagesFirst) {
  EXPECT_EQ(planned(site_on_node1(), {}, {.standby = "node1"}).text,
            "Summary: 2 resources to stop, 1 group to move.\n"
            "Outages:\n"
            "  Backup would be stopped (node1), because node1 is in standby and no other node is "
            "eligible.\n"
            "Interruptions:\n"
            "  Group Site (VIP, FS and Web) would be moved (node1 -> node2), because node1 is in "
            "standby.\n"
            "Reduced redundancy:\n"
            "  Ping:0 would be stopped (node1), because node1 is in standby and no other node is "
            "eligible.\n");
}

TEST(PlanOutline, KeepsOneSentenceForEachDecisionInJson) {
  const Json json = parse_json(planned(site_on_node1(), {}, {.standby = "node1"}).json);
  EXPECT_EQ(json["sentences"].size(), 5U);
  EXPECT_EQ(json["summary"], "2 resources to stop, 1 group to move.");
  EXPECT_EQ(json["steps"][1]["impact"], "interruption");
  EXPECT_EQ(json["steps"][1]["group"], "Site");
  EXPECT_EQ(json["steps"][1]["subjects"], Json({"VIP", "FS", "Web"}));
}

TEST(PlanOutline, FoldsTheRestOfAGroupIntoTheLineOfItsCause) {
  const auto disable = appending("/cib/configuration/resources/group/primitive[@id='FS']",
                                 test::nvset("meta_attributes", "m", {{"target-role", "Stopped"}}));
  EXPECT_EQ(planned(site_on_node1(), disable).text,
            "Summary: 2 resources to stop.\n"
            "Outages:\n"
            "  FS would be stopped (node1), because its target-role is Stopped. The same applies "
            "to Web in group Site.\n");
}

TEST(PlanOutline, CountsAFailoverAsAnInterruptionAndAFirstStartAsNone) {
  EXPECT_THAT(planned(site_on_node1(), {}, {.node_down = "node1"}).text,
              HasSubstr("Interruptions:\n  Group Site (VIP, FS and Web) would be started (node2)"));
  EXPECT_THAT(
      planned(site_on_node1(), appending("/cib/configuration/resources", test::primitive("New")))
          .text,
      StartsWith("Summary: 1 resource to start.\nActions:\n  New would be started"));
}

TEST(PlanOutline, NamesTheNodeOfANewPrimary) {
  const test::Element db = test::primitive("DB");
  const test::Cib cib =
      test::two_nodes({test::clone("DBs", db).meta({{"promotable", "true"}})}, {},
                      {test::node_state(1)
                           .transient({{"master-DB", "10"}})
                           .history(db, {test::operation_result("promote", 0, 0)}),
                       test::node_running(2, {"DB"}).transient({{"master-DB", "5"}})});
  EXPECT_THAT(planned(cib, {}, {.standby = "node1"}).text,
              StartsWith("Summary: 1 resource to stop, DB to promote on node2.\nInterruptions:\n"));
}

TEST(PlanOutline, NamesTheNodesOfAResourceThatIsActiveTwice) {
  const test::Cib cib =
      test::two_nodes({test::primitive("Web")}, {},
                      {test::node_running(1, {"Web"}), test::node_running(2, {"Web"})});
  EXPECT_THAT(planned(cib, {}).text, HasSubstr("because it is active on node1 and node2."));
}

TEST(PlanOutline, NamesOnlyTheFindingsOfVerifyThatAChangeAdds) {
  const auto cycle = appending("/cib/configuration/constraints", test::order("o", "Web", "VIP"));
  const std::string text = planned(site_on_node1(), cycle).text;
  EXPECT_THAT(text, testing::ContainsRegex("\nWarning: .*(VIP.*Web|Web.*VIP)"));
  EXPECT_THAT(text, Not(HasSubstr("fencing")));

  test::Cib faulty = site_on_node1();
  faulty.constraints.push_back(test::order("o", "Web", "VIP"));
  EXPECT_THAT(
      planned(faulty, appending("/cib/configuration/resources", test::primitive("New"))).text,
      Not(HasSubstr("Warning")));
}

}  // namespace
}  // namespace mainstay::report
