// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/cib/document.h"
#include "core/model/setback.h"
#include "core/report/plan/dependencies.h"
#include "core/report/plan/explain.h"
#include "core/scheduler/read/reader.h"
#include "tests/unit/report/running_cluster.h"

namespace mainstay::report {
namespace {

using test::primitive;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

class Causes : public testing::Test {
 protected:
  void load(const test::Elements& resources, const test::Elements& constraints,
            const test::Elements& status = {test::node_state(1), test::node_state(2)}) {
    cib_ = test::two_nodes(resources, constraints, status).document();
    state_ = *scheduler::read_cluster_state(cib_.root(), LocalTime{});
  }
  Explanation explained(const std::string& id) const { return explain(state_, id)->front(); }
  Strings chain(const std::string& id) const {
    Strings texts;
    for (const CauseLink& link : explained(id).causes) {
      texts.push_back(link.text);
    }
    return texts;
  }
  std::string dot(const GraphScope& scope) const { return *dependency_dot(state_, scope); }

 private:
  cib::Document cib_;
  model::ClusterState state_;
};

TEST_F(Causes, LeadThroughOrdersColocationsAndGroups) {
  load({test::group("g", {primitive("A").meta({{"target-role", "Stopped"}}), primitive("B")}),
        primitive("C"), primitive("D")},
       {test::colocation("c", "C", "B"), test::order("o", "C", "D")});
  EXPECT_THAT(chain("D"), ElementsAre("D cannot run, because C cannot be started.",
                                      "C cannot run on any node: node1 and node2 are excluded by "
                                      "colocation constraint c with B.",
                                      HasSubstr("colocated with A in its group"),
                                      "A is disabled (target-role=Stopped)."));
}

TEST_F(Causes, EndWithTheFailedAction) {
  load({primitive("A"), primitive("B")}, {test::colocation("c", "B", "A")},
       {test::node_state(1).history(primitive("A"), {test::operation_result("start", 6, 0)}),
        test::node_state(2, test::kShutDown)});
  const std::string text = explanation_text({explained("B")});
  EXPECT_THAT(text, HasSubstr("Root cause: A cannot run on any node: node2 is offline; node1 is "
                              "excluded because it failed with a fatal error"));
  EXPECT_THAT(text, HasSubstr("not configured"));
}

TEST_F(Causes, RecommendNoCleanupDuringAnOutage) {
  const auto text_with = [&](test::NvPairs attributes) {
    attributes.push_back({"fail-count-A#start_0", "INFINITY"});
    load({primitive("A")}, {},
         {test::node_state(1).transient(attributes), test::node_state(2, test::kShutDown)});
    return explanation_text({explained("A")});
  };
  EXPECT_THAT(text_with({}), HasSubstr("migration-threshold"));
  EXPECT_THAT(text_with({{model::outage_attribute("A"), "1"}}),
              AllOf(HasSubstr("node1 has an outage that affects A"), Not(HasSubstr("cleanup")),
                    Not(HasSubstr("migration-threshold"))));
}

TEST_F(Causes, ReachAClone) {
  load({test::clone("DBs", primitive("DB")).meta({{"promotable", "true"}}), primitive("IP"),
        test::clone("Ls", primitive("L")), primitive("FS")},
       {test::colocation("c", "IP", "DBs").with({{"with-rsc-role", "Promoted"}}),
        test::order("o", "Ls", "FS"), test::location("l1", "Ls", "node1", "-INFINITY"),
        test::location("l2", "Ls", "node2", "-INFINITY")});
  EXPECT_THAT(chain("IP").back(), HasSubstr("DBs has no instance that can be promoted"));
  EXPECT_THAT(chain("FS").back(), HasSubstr("node2 is excluded by location constraint l2"));
}

TEST_F(Causes, ExplainThePlacementOfARunningResource) {
  load({primitive("A"), primitive("B")},
       {test::colocation("c", "B", "A"), test::location("l", "A", "node2", "50")});
  EXPECT_THAT(chain("B"), ElementsAre(HasSubstr("B is assigned to node2: node1 is excluded"),
                                      HasSubstr("+50 from location constraint l")));
}

TEST_F(Causes, EndInACycleOfConstraints) {
  load({primitive("A"), primitive("B")},
       {test::colocation("c", "B", "A"), test::colocation("d", "A", "B")});
  EXPECT_LE(chain("A").size(), 2U);
}

TEST_F(Causes, OmitTheMiddleOfALongChain) {
  test::Elements members = {primitive("A").meta({{"target-role", "Stopped"}})};
  for (int i = 1; i < 30; ++i) {
    members.push_back(primitive("M" + std::to_string(i)));
  }
  load({test::group("g", members)}, {});
  const Strings texts = chain("M29");
  ASSERT_EQ(texts.size(), 16U);
  EXPECT_THAT(texts[7], HasSubstr("The next 14 causes are omitted."));
  EXPECT_THAT(texts.back(), HasSubstr("A is disabled"));
}

TEST_F(Causes, NameTheTieBreak) {
  load({primitive("A"), primitive("B"), primitive("C").meta({{"resource-stickiness", "0"}}),
        primitive("D")},
       {}, {test::node_state(1), test::node_running(2, {"C", "D"})});
  EXPECT_EQ(explained("A").tie_break,
            "node1 and node2 have the same score, and node1 is first by name");
  EXPECT_THAT(explained("B").tie_break, HasSubstr("node2 had fewer resources"));
  EXPECT_THAT(explained("C").tie_break, HasSubstr("node2 already runs the resource"));
  EXPECT_EQ(explained("D").tie_break, "");
}

using Graph = Causes;

TEST_F(Graph, HasOnlyTheResourcesAboveAndBelow) {
  load({primitive("A"), primitive("B"), primitive("C"), primitive("Sibling")},
       {test::order("ab", "A", "B"), test::colocation("cb", "C", "B", "-50"),
        test::order("as", "A", "Sibling")});
  EXPECT_THAT(dot({"C"}), HasSubstr(R"("B" -> "A" [label="after")"));
  EXPECT_THAT(dot({"C"}), HasSubstr("not with (-50)"));
  EXPECT_THAT(dot({"C"}), Not(HasSubstr("Sibling")));
  EXPECT_THAT(dot({"C", 1}), Not(HasSubstr(R"("A")")));
  EXPECT_THAT(dot({}), HasSubstr("Sibling"));
}

TEST_F(Graph, ResolvesSetsAndQuotesText) {
  const auto set = [](const std::string& first, const std::string& second) {
    return test::Element("resource_set", {{"id", "set-" + first}},
                         {test::Element("resource_ref", {{"id", first}}),
                          test::Element("resource_ref", {{"id", second}})});
  };
  load({primitive("A"), primitive("B"), primitive("C"), test::clone("Ds", primitive("D"))},
       {test::Element("rsc_order", {{"id", "o"}},
                      {set("A", "B").with({{"sequential", "false"}}), set("C", "Ds")}),
        test::Element("rsc_ticket", {{"id", "t"}, {"rsc", "A"}, {"ticket", R"(x"];\)"}})});
  for (const char* part : {R"("C" -> "A")", R"("C" -> "B")", R"("D" -> "C")",
                           R"(ltail="cluster Ds")", R"("A" -> "ticket x\"];\\")"}) {
    EXPECT_THAT(dot({}), HasSubstr(part));
  }
  EXPECT_THAT(dot({}), Not(HasSubstr(R"("B" -> "A")")));
}

}  // namespace
}  // namespace mainstay::report
