// SPDX-License-Identifier: Apache-2.0
// The steps of self-healing for a given CIB, and how `status` reports them.
#include <gmock/gmock.h>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/healing/steps.h"
#include "core/report/status/health_summary.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"
#include "tests/unit/report/running_cluster.h"

namespace mainstay::report {
namespace {

using StepKind = model::HealingStep::Kind;

constexpr healing::Second kFailedAt = 1'700'000'000;

/// Adds a failed start of each resource, and the stop after it.
test::Element with_failed_starts(test::Element state, const Strings& ids,
                                 const std::string& record = "") {
  test::NvPairs values;
  for (const std::string& id : ids) {
    test::HistoryOp start = test::operation_result("start", 1, 0);
    start.id = id + "_last_failure_0";
    test::HistoryOp stop = test::operation_result("stop", 0, 0);
    stop.id = id + "_last_0";
    stop.call = start.call + 1;
    state = state.history(test::primitive(id), {start, stop});
    values.push_back({"fail-count-" + id + "#start_0", "INFINITY"});
    values.push_back({"last-failure-" + id + "#start_0", std::to_string(kFailedAt)});
    if (!record.empty()) {
      values.push_back({"#healing-" + id, record});
    }
  }
  return state.transient(values);
}

test::Cib self_healing(test::Cib cib) {
  cib.properties.push_back({"self-healing", "true"});
  return cib;
}

healing::Decision healing_at(const test::Cib& cib, healing::Second age) {
  const cib::Document document = cib.document();
  const LocalTime now{from_unix_seconds(kFailedAt + age)};
  const auto state = scheduler::read_cluster_state(document.root(), now);
  return healing::decide(document, *state, scheduler::schedule(*state), now);
}

/// Web may only run on node1, where it has failed, and is grouped with a resource on node2.
test::Cib stranded_behind(const std::string& agent) {
  const test::Element first = test::primitive("First", agent);
  return self_healing(test::two_nodes(
      {test::group("G", {first, test::primitive("Web")})},
      {test::location("only", "Web", "node2", "-INFINITY")},
      {with_failed_starts(
           test::node_state(1).history(first, {test::operation_result("monitor", 7, 7)}), {"Web"}),
       test::node_running(2, {}, {"Web"})
           .history(first, {test::operation_result("start", 0, 0)})}));
}

test::Cib down_with(const std::string& record) {
  return self_healing(test::two_nodes(
      {test::primitive("A")}, {test::location("only", "A", "node2", "-INFINITY")},
      {with_failed_starts(test::node_state(1), {"A"}, record), test::node_running(2, {}, {"A"})}));
}

TEST(Healing, MovesTheAddressOfAServiceThatIsDownButNoOtherService) {
  const model::HealingSteps moved = healing_at(stranded_behind("ocf:heartbeat:IPaddr2"), 5).steps;
  ASSERT_EQ(moved.size(), 1);
  EXPECT_EQ(moved[0].kind, StepKind::retry);
  EXPECT_THAT(moved[0].probes, testing::ElementsAre("node1", "node2"));
  const model::HealingSteps kept = healing_at(stranded_behind("ocf:heartbeat:pgsql"), 5).steps;
  ASSERT_EQ(kept.size(), 1);
  EXPECT_EQ(kept[0].kind, StepKind::defer);
  EXPECT_EQ(kept[0].protects, "First");
}

TEST(Healing, LimitsThePauseWhateverTheRecordContains) {
  const auto pause = [](const std::string& retries) {
    const auto record = formatted("failures=1 last={} retries={} tried=1", kFailedAt - 9, retries);
    return to_unix_seconds(healing_at(down_with(record), 0).recheck_at.value()) - kFailedAt;
  };
  EXPECT_EQ(pause("0"), 2);
  EXPECT_EQ(pause("3"), 16);
  EXPECT_EQ(pause("2000000000"), 120);
  EXPECT_EQ(pause("-5"), 2);
  EXPECT_EQ(pause("many"), 2);
}

TEST(Healing, DoesNotWaitForAClockThatWasSetBack) {
  EXPECT_EQ(healing_at(down_with(""), -3600).steps.size(), 1);
}

TEST(Healing, DefersOnlyTheStepThatInterrupts) {
  constexpr int kResources = 40;
  test::Elements resources;
  Strings ids;
  for (int number = 0; number < kResources; ++number) {
    resources.push_back(test::primitive(ids.emplace_back(formatted("R{}", number))));
  }
  const test::Cib cib = self_healing(
      test::two_nodes(resources, {test::location("back", "R17", "node1", "200")},
                      {with_failed_starts(test::node_state(1), ids), test::node_running(2, ids)}));
  EXPECT_THAT(healing_at(cib, 59).steps, testing::IsEmpty());
  const model::HealingSteps steps = healing_at(cib, 70).steps;
  ASSERT_EQ(steps.size(), kResources);
  for (const model::HealingStep& step : steps) {
    EXPECT_EQ(step.kind, step.resource == "R17" ? StepKind::defer : StepKind::clear);
  }
}

TEST(Healing, KeptFailuresDoNotAffectTheHealth) {
  const auto level = [](const std::string& record) {
    ipc::ClusterStatus cluster;
    cluster.connected = cluster.synced = cluster.view.quorate = true;
    const test::Cib cib = self_healing(test::two_nodes(
        {test::primitive("A")}, {test::location("back", "A", "node1", "200")},
        {with_failed_starts(test::node_state(1), {"A"}, record), test::node_running(2, {"A"})}));
    const cib_edit::Snapshot at{.cib = cib.document(), .now = {from_unix_seconds(kFailedAt + 99)}};
    StatusView view = *make_status_view(at.cib, cluster, at.now);
    assess_health(view, at);
    return health_summary(view).level;
  };
  EXPECT_EQ(level(""), HealthSummary::Level::warning);
  EXPECT_EQ(level(formatted("tried={} protects=A", kFailedAt + 60)), HealthSummary::Level::ok);
  EXPECT_EQ(level(formatted("tried={} protects=A", kFailedAt - 1)), HealthSummary::Level::warning);
}

}  // namespace
}  // namespace mainstay::report
