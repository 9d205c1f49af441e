// SPDX-License-Identifier: Apache-2.0
// What a plan makes depend on the time: the plan itself names the moment at which it becomes
// another, and until then it is the same.
#include "core/cib/clock.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include <pugixml.hpp>

#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"
#include "tests/support/cib_builder.h"

namespace mainstay::scheduler {
namespace {

using cib::after;
using cib::Clock;
using cib::Second;
using cib::second_of;

/// 2023-11-14 22:13:20 UTC, a Tuesday.
constexpr std::chrono::seconds kStartDate{1'700'000'000};
constexpr Duration kMoment{1};

model::TransitionGraph plan_at(const pugi::xml_document& document, WallTime when) {
  const auto state = read_cluster_state(document.child("cib"), LocalTime{when});
  EXPECT_TRUE(state) << state.error().context;
  return schedule(*state);
}

bool same_plan(model::TransitionGraph a, const model::TransitionGraph& b) {
  a.recheck_at = b.recheck_at;
  return a == b;
}

/// What runs on node1, failed there or waits for node2, with what the time may change.
struct TimedCase {
  std::string name;
  Second changes_after;  ///< seconds from kSince
  test::NvPairs options = {};
  test::Elements meta = {};
  test::Elements constraints = {};
  std::string failure = {};  ///< of A's monitor, seconds from kSince
  std::string lock = {};
  test::Element state_of_node2 = test::node_state(2);
};

test::HistoryOp monitor(const std::string& id, int rc, const std::string& when) {
  return {.id = id,
          .task = "monitor",
          .interval_ms = 10'000,
          .call = rc == 0 ? 3 : 4,
          .rc = rc,
          .attributes = {{"last-rc-change", when}}};
}

std::string cib_of(const TimedCase& timed) {
  const test::Element a = test::primitive("A").add(timed.meta).op("monitor", "10s");
  std::vector<test::HistoryOp> history;
  if (timed.lock.empty()) {
    history = {{.id = "A_last_0",
                .task = "start",
                .call = 2,
                .attributes = {{"last-rc-change", "1600000000"}}},
               monitor("A_monitor_10000", 0, "1600000000")};
  }
  test::NvPairs counts;
  if (!timed.failure.empty()) {
    const std::string failed = std::to_string(kStartDate.count() + std::stoll(timed.failure));
    counts = {{"fail-count-A#monitor_10000", "1"}, {"last-failure-A#monitor_10000", failed}};
    history.push_back(monitor("A_last_failure_0", 7, failed));
  }
  test::Elements status = {test::node_state(1).transient(counts), timed.state_of_node2};
  test::Element& owner = status[timed.lock.empty() ? 0 : 1];
  owner = owner.history(a, history, {{"shutdown-lock", timed.lock}});
  const test::NvPairs without_fencing = {{"stonith-enabled", "false"}};
  return test::Cib{.quorate = true,
                   .attributes = {{"dc-uuid", "1"}},
                   .properties = timed.options.empty() ? without_fencing : timed.options,
                   .nodes = test::nodes(2),
                   .resources = {a, test::primitive("F", "stonith:fence_x")},
                   .constraints = timed.constraints,
                   .status = status}
      .xml();
}

test::Element date(const std::string& operation, const test::XmlAttributes& limits,
                   const test::Elements& children = {}) {
  return test::Element("date_expression", {{"id", "d"}, {"operation", operation}}, children)
      .with(limits);
}

test::Element date_spec(const std::string& field, const std::string& range) {
  return date("date_spec", {}, {test::Element("date_spec", {{"id", "s"}, {field, range}})});
}

/// A is kept off node1 as long as that rule holds.
test::Elements ban(const test::Element& when) {
  const test::Element on_node1 = test::expression("e", "#uname", "eq", "node1");
  return {test::location("ban", "A", test::rule("r", "-INFINITY", on_node1).add({when}))};
}

test::Elements meta(const test::NvPairs& pairs, const test::Elements& rules = {}) {
  return {test::nvset("meta_attributes", "meta", pairs).add(rules)};
}

std::vector<TimedCase> timed_cases() {
  const test::Element off_while_it_joins = test::node_state(2, {"1699999990", "0", "down", "down"});
  const test::Element without_daemon = test::node_state(2, {"true", "offline", "down", ""})
                                           .with({{"mainstay-pending-since", "1699999990"}});
  const test::Element gone = test::node_state(2, test::kShutDown);
  const test::NvPairs pending = {{"stonith-enabled", "true"}, {"node-pending-timeout", "60s"}};
  const test::NvPairs lock = {
      {"stonith-enabled", "false"}, {"shutdown-lock", "true"}, {"shutdown-lock-limit", "60s"}};
  const std::string soon = "2023-11-14 22:20:00Z";
  const test::Element duration("duration", {{"id", "u"}, {"minutes", "20"}});
  return {{.name = "lifetime of a ban",
           .changes_after = 400,
           .constraints = ban(date("lt", {{"end", soon}}))},
          {.name = "a rule that begins after a date",
           .changes_after = 401,
           .constraints = ban(date("gt", {{"start", soon}}))},
          {.name = "a rule that begins with a range",
           .changes_after = 400,
           .constraints = ban(date("in_range", {{"start", soon}, {"end", "2024-01-01"}}))},
          {.name = "a rule that ends with a duration",
           .changes_after = 401,
           .constraints = ban(date("in_range", {{"start", "2023-11-14 22:00:00Z"}}, {duration}))},
          {.name = "a time of day",
           .changes_after = 401,
           .constraints = ban(date("gt", {{"start", "T22:20:00"}}))},
          {.name = "the end of a time of day",
           .changes_after = 6400,
           .constraints = ban(date("gt", {{"start", "T20:00:00"}}))},
          {.name = "hours", .changes_after = 2800, .constraints = ban(date_spec("hours", "9-22"))},
          {.name = "the weekend",
           .changes_after = 265'600,
           .constraints = ban(date_spec("weekdays", "6-7"))},
          {.name = "a meta attribute by date",
           .changes_after = 400,
           .meta = meta({{"target-role", "Stopped"}},
                        {test::rule("r", "", date("lt", {{"end", soon}}))})},
          {.name = "failures that brought a resource elsewhere",
           .changes_after = 6,
           .meta = meta({{"failure-timeout", "6s"}, {"migration-threshold", "1"}}),
           .failure = "-1"},
          {.name = "failures that only count",
           .changes_after = 60,
           .meta = meta({{"failure-timeout", "1min"}}),
           .failure = "-1"},
          {.name = "a node that does not finish joining",
           .changes_after = 50,
           .options = pending,
           .state_of_node2 = off_while_it_joins},
          {.name = "a node whose daemon does not come",
           .changes_after = 50,
           .options = pending,
           .state_of_node2 = without_daemon},
          {.name = "a resource that waits for its node",
           .changes_after = 51,
           .options = lock,
           .lock = "1699999990",
           .state_of_node2 = gone}};
}

class TimeDependence : public testing::TestWithParam<TimedCase> {};

TEST_P(TimeDependence, IsNamedWithItsMoment) {
  pugi::xml_document document;
  ASSERT_TRUE(document.load_string(cib_of(GetParam()).c_str()));
  const model::TransitionGraph plan = plan_at(document, WallTime{kStartDate});
  ASSERT_TRUE(plan.recheck_at);
  const WallTime change = *plan.recheck_at;
  EXPECT_EQ(change - WallTime{kStartDate}, std::chrono::seconds(GetParam().changes_after));
  EXPECT_TRUE(same_plan(plan_at(document, change - kMoment), plan));
  EXPECT_FALSE(same_plan(plan_at(document, change), plan));
}

INSTANTIATE_TEST_SUITE_P(Each, TimeDependence, testing::ValuesIn(timed_cases()),
                         [](const auto& chosen) {
                           std::string name = chosen.param.name;
                           std::replace(name.begin(), name.end(), ' ', '_');
                           return name;
                         });

TEST(TimeDependence, ARecurringOperationKeepsToItsOrigin) {
  pugi::xml_document document;
  ASSERT_TRUE(document.load_string(cib_of({}).c_str()));
  pugi::xml_node op = document.select_node("//op").node();
  op.attribute("interval") = "1h";
  op.append_attribute("interval-origin") = "2024-02-01 00:30:00Z";
  const model::TransitionGraph plan = plan_at(document, WallTime{kStartDate});
  const auto monitor = std::find_if(
      plan.actions.begin(), plan.actions.end(),
      [](const model::GraphAction& action) { return action.interval == Duration{3'600'000}; });
  ASSERT_NE(monitor, plan.actions.end());
  EXPECT_EQ(monitor->meta.at("start-delay"), "1000000");  // 22:30:00
}

TEST(ExecutionDate, BeyondAllCalendarsIsTheirLastSecond) {
  using namespace std::chrono_literals;
  pugi::xml_document document;
  ASSERT_TRUE(document.load_string("<cib execution-date='9223372036854775807'/>"));
  EXPECT_EQ(execution_date(document.child("cib")), WallTime(253'402'300'799s));
}

/// Whatever a story is about: nothing changes before the moment that its plan names.
TEST(TimeDependence, OfEveryStoryIsNamed) {
  constexpr std::chrono::hours kLater{24 * 365 * 10};
  for (const auto& file : std::filesystem::directory_iterator(MAINSTAY_GOLDEN_DIR)) {
    if (file.path().extension() != ".xml") {
      continue;
    }
    SCOPED_TRACE(file.path().filename());
    pugi::xml_document document;
    ASSERT_TRUE(document.load_file(file.path().c_str()));
    const WallTime when = execution_date(document.child("cib")).value_or(WallTime{kStartDate});
    const model::TransitionGraph plan = plan_at(document, when);
    const WallTime last = plan.recheck_at ? *plan.recheck_at - kMoment : when + kLater;
    EXPECT_TRUE(same_plan(plan_at(document, last), plan));
  }
}

}  // namespace
}  // namespace mainstay::scheduler
