// SPDX-License-Identifier: Apache-2.0
// Orderings that cannot all be heeded: which are found, and what is planned all the same.
#include "core/scheduler/act/contradictions.h"

#include <gmock/gmock.h>

#include <string>
#include <vector>

#include <pugixml.hpp>

#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"
#include "tests/support/cib_builder.h"

namespace mainstay::scheduler {
namespace {

using test::order;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

model::ClusterState state_of(const pugi::xml_document& document) {
  const auto state = read_cluster_state(document.child("cib"), LocalTime{});
  EXPECT_TRUE(state) << state.error().context;
  return *state;
}

/// Four primitives, B and C in a group, D cloned; with the given constraints.
std::vector<Contradiction> contradictions_among(const test::Elements& constraints) {
  const test::Cib cib{.resources = {test::primitive("A"),
                                    test::group("G", {test::primitive("B"), test::primitive("C")}),
                                    test::clone("Ds", test::primitive("D"))},
                      .constraints = constraints};
  pugi::xml_document document;
  document.load_string(cib.xml().c_str());
  return find_contradictions(state_of(document));
}

std::vector<std::string> found(const test::Elements& constraints) {
  std::vector<std::string> reasons;
  for (const Contradiction& each : contradictions_among(constraints)) {
    reasons.push_back(each.constraint + ": " + each.reason);
  }
  return reasons;
}

TEST(Contradictions, SaysWhatHelps) {
  const auto remedies = [](const test::Elements& constraints) {
    std::vector<std::string> texts;
    for (const Contradiction& each : contradictions_among(constraints)) {
      texts.push_back(each.remedy);
    }
    return texts;
  };
  EXPECT_THAT(remedies({order("1", "A", "G"), order("2", "G", "A")}),
              ElementsAre("delete one of these constraints"));
  EXPECT_THAT(
      remedies({order("1", "C", "B")}),
      ElementsAre("delete the constraint, or change the order of the members in group 'G'"));
}

TEST(Contradictions, TheLaterConstraintIsNamedWithWhatItContradicts) {
  EXPECT_THAT(
      found({order("1", "A", "G"), order("2", "G", "Ds"), order("3", "Ds", "A")}),
      ElementsAre("3: start Ds before start A contradicts constraint '1' and constraint '2'"));
  EXPECT_THAT(found({order("1", "C", "B")}),
              ElementsAre("1: start C before start B contradicts the order of group 'G'"));
  EXPECT_THAT(found({order("1", "G", "A").with({{"kind", "Optional"}}), order("2", "A", "C")}),
              ElementsAre("2: start A before start C contradicts constraint '1'"));
  test::Element set("resource_set", {{"id", "s"}});
  for (const char* id : {"C", "A", "B"}) {
    set = set.add({test::Element("resource_ref", {{"id", id}})});
  }
  EXPECT_THAT(found({test::Element("rsc_order", {{"id", "1"}}, {set})}),
              ElementsAre(HasSubstr("contradicts")));
}

TEST(Contradictions, WhatCanBeHeededIsLeftAlone) {
  EXPECT_THAT(found({}), IsEmpty());
  EXPECT_THAT(found({order("1", "A", "G"), order("2", "G", "Ds"), order("3", "A", "Ds"),
                     order("4", "B", "C"), order("5", "B", "Ds")}),
              IsEmpty());
  EXPECT_THAT(found({order("1", "A", "B", "stop", "start"), order("2", "B", "A", "stop", "start")}),
              IsEmpty())
      << "who changes places does not start anew";
}

TEST(Contradictions, DoNotHoldUpWhatTheClusterCarriesOut) {
  pugi::xml_document document;
  ASSERT_TRUE(
      document.load_file(MAINSTAY_GOLDEN_DIR "/order-against-its-own-group-stands-still.xml"));
  const model::ClusterState state = state_of(document);
  pugi::xml_document without;
  without.append_copy(document.child("cib"));
  without.child("cib").child("configuration").remove_child("constraints");
  const model::TransitionGraph expected = schedule(state_of(without));
  const model::TransitionGraph graph = schedule_possible(state);
  EXPECT_NE(schedule(state).actions, expected.actions);
  EXPECT_EQ(graph.actions, expected.actions);
  EXPECT_EQ(graph.decisions, expected.decisions);
  EXPECT_THAT(graph.warnings, ElementsAre(HasSubstr("Constraint 'before' cannot be satisfied")));
}

}  // namespace
}  // namespace mainstay::scheduler
