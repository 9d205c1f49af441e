// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/cib/document.h"
#include "core/report/plan/explain.h"
#include "core/scheduler/read/reader.h"
#include "tests/unit/report/running_cluster.h"

namespace mainstay::report {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

/// Web starts after Fs, which node2 has not probed. Up is running, and Other is unrelated.
Explanation explain_during(const std::string& id, const Strings& in_flight,
                           const Strings& blocked = {}) {
  const cib::Document cib = test::two_nodes({test::primitive("Fs"), test::primitive("Web"),
                                             test::primitive("Up"), test::primitive("Other")},
                                            {test::order("o", "Fs", "Web")},
                                            {test::node_running(1, {"Up"}, {"Fs", "Web", "Other"}),
                                             test::node_running(2, {}, {"Up", "Web"})})
                                .document();
  model::ClusterStatus cluster;
  cluster.in_flight = in_flight;
  cluster.blocked = blocked;
  return explain(*scheduler::read_cluster_state(cib.root(), LocalTime{}), id, {}, &cluster)
      ->front();
}

TEST(Waits, AreTheActionsThatPrecedeTheStart) {
  const Strings in_flight = {"probe Other on node2", "probe Fs on node2"};
  EXPECT_THAT(explanation_text({explain_during("Web", in_flight)}),
              HasSubstr("  Waiting for:\n    probe Fs on node2 is in progress\n  "));
  EXPECT_THAT(explain_during("Fs", in_flight).waits,
              ElementsAre("probe Fs on node2 is in progress"));
  EXPECT_THAT(explain_during("Up", in_flight).waits, IsEmpty());
}

TEST(Waits, IncludeBlockedActionsUnlessTheyConcernOtherResources) {
  const Strings blocked = {"start Other on node1 cannot run",
                           "node2 must be fenced, but no device can",
                           "stop Other on node2 cannot run; this blocks: start Web on node1"};
  EXPECT_THAT(explain_during("Web", {}, blocked).waits, ElementsAre(blocked[1], blocked[2]));
}

TEST(Waits, AreAllActionsInFlightIfNoneIsRelatedAndHaveALimit) {
  const Strings waits = explain_during("Web", Strings(12, "probe Other on node2")).waits;
  ASSERT_EQ(waits.size(), 11U);
  EXPECT_THAT(waits.back(), HasSubstr("2 more"));
}

}  // namespace
}  // namespace mainstay::report
