// SPDX-License-Identifier: Apache-2.0
// `mainstay plan` and `mainstay explain` on a cluster of two nodes where Web goes with VIP.
#include "core/report/plan/what_if.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

#include <pugixml.hpp>

#include "core/forecast/assumptions.h"
#include "core/forecast/side_effects.h"
#include "core/report/plan/explain.h"
#include "core/scheduler/read/reader.h"
#include "tests/support/cib_builder.h"

namespace mainstay::report {
namespace {

/// An operation that returned the expected code, for a resource without parameters.
test::HistoryOp as_expected(const std::string& task, int rc) {
  return {.task = task,
          .call = 5,
          .rc = rc,
          .expected_rc = rc,
          .attributes = {{"op-digest", "f2317cad3d54cec5d7d7aa7d0bf35cf8"}}};
}

test::Element sticky(const std::string& id) {
  return test::primitive(id).meta({{"resource-stickiness", "50"}});
}

/// The steps of a plan without its summary, headings and indentation. outline_test.cpp tests those.
std::string steps_of(const std::string& plan) {
  std::istringstream lines(plan);
  std::string steps;
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("Summary: ") && !line.ends_with(':')) {
      steps += line.substr(line.find_first_not_of(' ')) + "\n";
    }
  }
  return steps;
}

class WhatIf : public testing::Test {
 protected:
  WhatIf() {
    const test::Element vip = sticky("VIP");
    const test::Element web = sticky("Web");
    const test::HistoryOp start = as_expected("start", 0);
    const test::HistoryOp probe = as_expected("monitor", 7);
    const test::Cib cib{
        .quorate = true,
        .properties = {{"stonith-enabled", "false"}},
        .nodes = test::nodes(2),
        .resources = {vip, web},
        .constraints = {test::colocation("web-with-vip", "Web", "VIP"),
                        test::location("likes-node2", "VIP", "node2", "20")},
        .status = {test::node_state(1).history(vip, {start}).history(web, {start}),
                   test::node_state(2).history(vip, {probe}).history(web, {probe})}};
    EXPECT_TRUE(document_.load_string(cib.xml().c_str()));
  }

  std::string plan(const forecast::Assumptions& assumptions) {
    const pugi::xml_node cib = document_.child("cib");
    const auto before = scheduler::read_cluster_state(cib, LocalTime{});
    EXPECT_TRUE(before);
    const Status assumed = forecast::assume(cib, assumptions);
    if (!assumed) {
      return "Error: " + assumed.error().context;
    }
    const auto text = plan_text(*before, cib, LocalTime{});
    return text ? steps_of(*text) : text.error().context;
  }

  std::vector<Explanation> explained(const std::string& resource) {
    const auto state = scheduler::read_cluster_state(document_.child("cib"), LocalTime{});
    EXPECT_TRUE(state);
    auto result = explain(*state, resource);
    return result ? *result : std::vector<Explanation>();
  }

  void append(const std::string& xpath, const test::Element& element) {
    const std::string xml = element.xml();
    EXPECT_TRUE(document_.select_node(xpath.c_str()).node().append_buffer(xml.data(), xml.size()));
  }

  void constrain(const test::Element& constraint) { append("//constraints", constraint); }

  void set_meta(const std::string& resource, const char* name, const char* value) {
    append("//primitive[@id='" + resource + "']/meta_attributes",
           test::nvpair(resource + name, name, value));
  }

  pugi::xml_document document_;
};

TEST_F(WhatIf, ChangesNothingWithoutAnAssumption) {
  EXPECT_EQ(plan({}), "Nothing would happen.\n");
}

TEST_F(WhatIf, MovesEverythingAwayFromAStandbyNode) {
  EXPECT_EQ(plan({.standby = "node1"}),
            "VIP would be moved (node1 -> node2), because node1 is in standby.\n"
            "Web would be moved (node1 -> node2), because node1 is in standby.\n");
}

TEST_F(WhatIf, KnowsWhatOnlyStaysSinceItIsThere) {
  std::ostringstream text;
  document_.save(text);
  const auto cib = cib::Document::parse(text.str(), "test");
  ASSERT_TRUE(cib);
  const auto state = scheduler::read_cluster_state(cib->root(), LocalTime{});
  EXPECT_THAT(forecast::better_places(*cib, *state),
              testing::ElementsAre(testing::Pair("VIP", "node2"), testing::Pair("Web", "node2")));
}

TEST_F(WhatIf, LeavesOutWhatNobodyManagesAnyMore) {
  append("//resources", test::primitive("proxy", "upstart:haproxy"));
  EXPECT_EQ(plan({}), "Nothing would happen.\n");
}

TEST_F(WhatIf, SaysThatNobodyIsFencedWithoutQuorum) {
  const pugi::xml_node configuration = document_.child("cib").child("configuration");
  configuration.child("crm_config").first_child().first_child().attribute("value") = "true";
  append("//resources", test::primitive("F", "stonith:fence_x"));
  EXPECT_THAT(
      plan({.node_down = "node1", .quorum = "no"}),
      testing::StartsWith("Node node1 should be fenced (reboot): peer is no longer part of the "
                          "cluster. Fencing is blocked because the partition has no quorum.\n"));
}

TEST_F(WhatIf, StartsElsewhereWhatANodeLoses) {
  EXPECT_EQ(plan({.node_down = "node1"}),
            "VIP would be started (node2), because its current node node1 is offline.\n"
            "Web would be started (node2), because its current node node1 is offline.\n");
}

TEST_F(WhatIf, RecoversAFailedMonitorInPlace) {
  EXPECT_EQ(plan({.failure = "Web@node1=1"}),
            "Web would be recovered (node1), because its monitor failed on node1 (error).\n");
}

TEST_F(WhatIf, StopsWithoutQuorumAndSaysWhy) {
  EXPECT_EQ(plan({.quorum = "no"}),
            "VIP would be stopped (node1), because the partition has no quorum.\n"
            "Web would be stopped (node1), because the partition has no quorum.\n");
}

TEST_F(WhatIf, NamesTheConstraintThatBansAResourceFromItsNode) {
  constrain(test::location("not-on-node1", "VIP", "node1", "-INFINITY"));
  EXPECT_EQ(plan({}),
            "VIP would be moved (node1 -> node2), because its score on node1 is -INFINITY (from "
            "location constraint not-on-node1).\n"
            "Web would be moved (node1 -> node2), because its score on node1 is -INFINITY (from "
            "colocation constraint web-with-vip with VIP).\n");
}

TEST_F(WhatIf, NamesTheScoresOfABetterNode) {
  constrain(test::location("loves-node2", "VIP", "node2", "500"));
  EXPECT_EQ(
      plan({}).substr(0, plan({}).find('\n')),
      "VIP would be moved (node1 -> node2), because node2 has a higher score (520 versus 100).");
}

TEST_F(WhatIf, NamesTheRoleThatStopsAResource) {
  set_meta("Web", "target-role", "Stopped");
  EXPECT_EQ(plan({}), "Web would be stopped (node1), because its target-role is Stopped.\n");
}

TEST_F(WhatIf, NamesTheConditionThatLeavesNoNode) {
  ASSERT_TRUE(forecast::assume(document_.child("cib"), {.standby = "node2"}));
  EXPECT_EQ(
      plan({.standby = "node1"}),
      "VIP would be stopped (node1), because node1 is in standby and no other node is eligible.\n"
      "Web would be stopped (node1), because node1 is in standby and no other node is eligible.\n");
}

TEST_F(WhatIf, NamesWhatIsWrongWithAnAssumption) {
  EXPECT_EQ(plan({.standby = "node9"}), "Error: node 'node9' does not exist");
  EXPECT_EQ(plan({.node_down = "node9"}),
            "Error: node 'node9' has no status: it has never joined the cluster");
  EXPECT_EQ(plan({.failure = "Web"}),
            "Error: 'Web' is not a valid failure. Use RESOURCE@NODE[=EXIT_CODE], for example "
            "Web@node2=7");
  EXPECT_EQ(plan({.failure = "Web@node1=x"}),
            "Error: 'Web@node1=x' is not a valid failure. Use RESOURCE@NODE[=EXIT_CODE], for "
            "example Web@node2=7");
  EXPECT_EQ(plan({.failure = "DB@node1"}),
            "Error: resource 'DB' has no operation history on node1");
  EXPECT_EQ(plan({.quorum = "maybe"}), "Error: --quorum requires yes or no, not 'maybe'");
}

TEST_F(WhatIf, ExplainsEachScoreByItsConstraint) {
  EXPECT_EQ(explanation_text(explained("VIP")),
            "VIP runs on node1, which is the best node for it.\n"
            "  node1: score 100\n"
            "    +50 because it is active on this node (resource-stickiness).\n"
            "    +50 from the preferences of Web, which is colocated with it by constraint "
            "web-with-vip.\n"
            "  node2: score 20\n"
            "    +20 from location constraint likes-node2.\n");
}

TEST_F(WhatIf, ExplainsThatALostTicketLeavesNoNode) {
  constrain(test::Element(
      "rsc_ticket", {{"id", "t"}, {"rsc", "VIP"}, {"ticket", "Site"}, {"loss-policy", "stop"}}));
  EXPECT_EQ(explanation_text(explained("VIP")),
            "VIP runs on node1. VIP would be stopped (node1), because no node is eligible to run "
            "it (node1 is excluded because its ticket Site is not granted or is in standby).\n"
            "  node1: score -INFINITY\n"
            "    -INFINITY because its ticket Site is not granted or is in standby.\n"
            "    +50 because it is active on this node (resource-stickiness).\n"
            "  node2: score -INFINITY\n"
            "    -INFINITY because its ticket Site is not granted or is in standby.\n"
            "    +20 from location constraint likes-node2.\n");
}

TEST_F(WhatIf, ExplainsWhatAnOrderHoldsBack) {
  constrain(test::order("after", "Web", "DB"));
  append("//resources", sticky("DB"));
  set_meta("Web", "target-role", "Stopped");
  const std::string said = explanation_text(explained("DB"));
  EXPECT_EQ(
      said.substr(0, said.find('\n')),
      "DB is stopped. DB should be started (node2) but is blocked, because Web cannot be started.");
}

TEST_F(WhatIf, SaysWhyNothingIsDone) {
  const auto first_line = [this] {
    const std::string said = explanation_text(explained("VIP"));
    return said.substr(0, said.find('\n'));
  };
  set_meta("VIP", "is-managed", "false");
  EXPECT_EQ(first_line(),
            "VIP runs on node1. The cluster takes no action on it, because it is unmanaged "
            "(is-managed).");
  document_.select_node("//nvpair[@name='stonith-enabled']").node().attribute("value") = "true";
  const std::string why =
      ", because fencing is enabled (stonith-enabled), but no fence device is configured.";
  EXPECT_EQ(first_line(), "VIP runs on node1. The cluster takes no action on it" + why);
  EXPECT_EQ(plan({}), "Nothing would happen" + why + "\n");
}

TEST_F(WhatIf, ExplainsThatAResourceIsDisabled) {
  append("//resources", test::primitive("DB").meta({{"target-role", "Stopped"}}));
  const std::string said = explanation_text(explained("DB"));
  EXPECT_EQ(said.substr(0, said.find('\n')), "DB is stopped, because its target-role is Stopped.");
}

TEST_F(WhatIf, ExplainsABanByAColocation) {
  const auto web = explained("Web");
  ASSERT_EQ(web.size(), 1U);
  ASSERT_EQ(web[0].nodes.size(), 2U);
  EXPECT_EQ(web[0].nodes[1].node, "node2");
  EXPECT_EQ(
      web[0].nodes[1].reasons,
      (std::vector<std::string>{"-INFINITY from colocation constraint web-with-vip with VIP."}));
}

TEST(WhatIfOfAClone, SaysWhichInstanceIsPromotedAndWhy) {
  pugi::xml_document document;
  const test::Element db = sticky("DB");
  const auto unpromoted = [&db](int node, const std::string& score) {
    return test::node_state(node)
        .transient({{"master-DB", score}})
        .history(db, {as_expected("start", 0)});
  };
  const test::Cib cib{.quorate = true,
                      .properties = {{"stonith-enabled", "false"}},
                      .nodes = test::nodes(2),
                      .resources = {test::clone("Databases", db).meta({{"promotable", "true"}})},
                      .status = {unpromoted(1, "5"), unpromoted(2, "10")}};
  ASSERT_TRUE(document.load_string(cib.xml().c_str()));
  const auto state = scheduler::read_cluster_state(document.child("cib"), LocalTime{});
  ASSERT_TRUE(state);
  const auto planned = plan_text(*state, document.child("cib"), LocalTime{});
  ASSERT_TRUE(planned);
  EXPECT_EQ(steps_of(*planned),
            "DB:1 would be promoted (Unpromoted -> Promoted node2), because its promotion score is "
            "10.\n");
  const auto explained = explain(*state, "Databases");
  ASSERT_TRUE(explained);
  const std::string said = explanation_text(*explained);
  EXPECT_NE(said.find("DB:0 runs on node1, which is the best node for it.\n"
                      "  It stays unpromoted. Its promotion score is 5.\n"),
            std::string::npos)
      << said;
  EXPECT_NE(said.find("DB:1 runs on node2. " + steps_of(*planned)), std::string::npos) << said;
}

TEST_F(WhatIf, ExplainsNothingThatDoesNotExist) {
  const auto state = scheduler::read_cluster_state(document_.child("cib"), LocalTime{});
  ASSERT_TRUE(state);
  const auto result = explain(*state, "Nothing");
  ASSERT_FALSE(result);
  EXPECT_EQ(result.error().context, "bundle/clone/group/resource 'Nothing' does not exist");
}

}  // namespace
}  // namespace mainstay::report
