// SPDX-License-Identifier: Apache-2.0
// What a plan makes depend on the time: the plan itself names the moment at which it becomes
// another, and until then it is the same.
#include "core/scheduler/read/clock.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include <pugixml.hpp>

#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"

namespace mainstay::scheduler {
namespace {

/// 2023-11-14 22:13:20 UTC, a Tuesday.
constexpr std::chrono::seconds kSince{1'700'000'000};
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
  std::string options;
  std::string meta;
  std::string constraints;
  std::string failure;  ///< of A's monitor, seconds from kSince
  std::string lock;
  std::string state_of_node2 = "in_ccm='true' crmd='online' join='member' expected='member'";
};

std::string pair(const std::string& name, const std::string& value) {
  return "<nvpair id='" + name + "' name='" + name + "' value='" + value + "'/>";
}

std::string monitor(const std::string& id, int rc, Second when) {
  const std::string code = std::to_string(rc);
  return "<lrm_rsc_op id='" + id + "' operation_key='A_monitor_10000' operation='monitor' " +
         "interval='10000' rc-code='" + code + "' op-status='0' call-id='" + (rc == 0 ? "3" : "4") +
         "' transition-key='1:1:0:x' transition-magic='0:" + code + ";1:1:0:x' last-rc-change='" +
         std::to_string(when) + "'/>";
}

std::string cib_of(const TimedCase& timed) {
  const Second failed = kSince.count() + std::strtoll(timed.failure.c_str(), nullptr, 10);
  const std::string counts = timed.failure.empty()
                                 ? ""
                                 : pair("fail-count-A#monitor_10000", "1") +
                                       pair("last-failure-A#monitor_10000", std::to_string(failed));
  std::string history = "<lrm_resource id='A' class='ocf' provider='heartbeat' type='Dummy'";
  history += timed.lock.empty() ? ">" : " shutdown-lock='" + timed.lock + "'>";
  if (timed.lock.empty()) {
    history +=
        "<lrm_rsc_op id='A_last_0' operation_key='A_start_0' operation='start' interval='0' "
        "rc-code='0' op-status='0' call-id='2' transition-key='1:1:0:x' "
        "transition-magic='0:0;1:1:0:x' last-rc-change='1600000000'/>" +
        monitor("A_monitor_10000", 0, 1'600'000'000);
  }
  if (!timed.failure.empty()) {
    history += monitor("A_last_failure_0", 7, failed);
  }
  return "<cib have-quorum='1' dc-uuid='1'><configuration><crm_config>"
         "<cluster_property_set id='options'>" +
         (timed.options.empty() ? pair("stonith-enabled", "false") : timed.options) +
         "</cluster_property_set></crm_config><nodes><node id='1' uname='node1'/>"
         "<node id='2' uname='node2'/></nodes><resources>"
         "<primitive id='A' class='ocf' provider='heartbeat' type='Dummy'>" +
         timed.meta +
         "<operations><op id='m' name='monitor' interval='10s'/></operations></primitive>"
         "<primitive id='F' class='stonith' type='fence_x'/></resources><constraints>" +
         timed.constraints +
         "</constraints></configuration><status>"
         "<node_state id='1' uname='node1' in_ccm='true' crmd='online' join='member' "
         "expected='member'><transient_attributes id='1'><instance_attributes id='t'>" +
         counts + "</instance_attributes></transient_attributes><lrm id='1'><lrm_resources>" +
         (timed.lock.empty() ? history + "</lrm_resource>" : "") +
         "</lrm_resources></lrm></node_state><node_state id='2' uname='node2' " +
         timed.state_of_node2 + "><lrm id='2'><lrm_resources>" +
         (timed.lock.empty() ? "" : history + "</lrm_resource>") +
         "</lrm_resources></lrm></node_state></status></cib>";
}

/// A is kept off node1 as long as that rule holds.
std::string ban(const std::string& date) {
  return "<rsc_location id='ban' rsc='A'><rule id='r' score='-INFINITY'>"
         "<expression id='e' attribute='#uname' operation='eq' value='node1'/>"
         "<date_expression id='d' " +
         date + "</rule></rsc_location>";
}

std::string meta(const std::string& pairs) {
  return "<meta_attributes id='meta'>" + pairs + "</meta_attributes>";
}

std::vector<TimedCase> timed_cases() {
  const std::string off_while_it_joins = "in_ccm='1699999990' crmd='0' join='down' expected='down'";
  const std::string gone = "in_ccm='false' crmd='offline' join='down' expected='down'";
  const std::string lock = pair("stonith-enabled", "false") + pair("shutdown-lock", "true") +
                           pair("shutdown-lock-limit", "60s");
  return {
      {"lifetime of a ban", 400, "", "", ban("operation='lt' end='2023-11-14 22:20:00Z'/>"), "",
       ""},
      {"a rule that begins after a date", 401, "", "",
       ban("operation='gt' start='2023-11-14 22:20:00Z'/>"), "", ""},
      {"a rule that begins with a range", 400, "", "",
       ban("operation='in_range' start='2023-11-14 22:20:00Z' end='2024-01-01'/>"), "", ""},
      {"a rule that ends with a duration", 401, "", "",
       ban("operation='in_range' start='2023-11-14 22:00:00Z'><duration id='u' minutes='20'/>"
           "</date_expression>"),
       "", ""},
      {"a time of day", 401, "", "", ban("operation='gt' start='T22:20:00'/>"), "", ""},
      {"the end of a time of day", 6400, "", "", ban("operation='gt' start='T20:00:00'/>"), "", ""},
      {"hours", 2800, "", "",
       ban("operation='date_spec'><date_spec id='s' hours='9-22'/></date_expression>"), "", ""},
      {"the weekend", 265'600, "", "",
       ban("operation='date_spec'><date_spec id='s' weekdays='6-7'/></date_expression>"), "", ""},
      {"a meta attribute by date", 400, "",
       "<meta_attributes id='meta'><rule id='r'><date_expression id='d' operation='lt' "
       "end='2023-11-14 22:20:00Z'/></rule>" +
           pair("target-role", "Stopped") + "</meta_attributes>",
       "", "", ""},
      {"failures that brought a resource elsewhere", 6, "",
       meta(pair("failure-timeout", "6s") + pair("migration-threshold", "1")), "", "-1", ""},
      {"failures that only count", 60, "", meta(pair("failure-timeout", "1min")), "", "-1", ""},
      {"a node that does not finish joining", 50,
       pair("stonith-enabled", "true") + pair("node-pending-timeout", "60s"), "", "", "", "",
       off_while_it_joins},
      {"a node whose daemon does not come", 50,
       pair("stonith-enabled", "true") + pair("node-pending-timeout", "60s"), "", "", "", "",
       "in_ccm='true' mainstay-pending-since='1699999990' crmd='offline' join='down'"},
      {"a resource that waits for its node", 51, lock, "", "", "", "1699999990", gone}};
}

class TimeDependence : public testing::TestWithParam<TimedCase> {};

TEST_P(TimeDependence, IsNamedWithItsMoment) {
  pugi::xml_document document;
  ASSERT_TRUE(document.load_string(cib_of(GetParam()).c_str()));
  const model::TransitionGraph plan = plan_at(document, WallTime{kSince});
  ASSERT_TRUE(plan.recheck_at);
  const WallTime change = *plan.recheck_at;
  EXPECT_EQ(change - WallTime{kSince}, std::chrono::seconds(GetParam().changes_after));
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
  const model::TransitionGraph plan = plan_at(document, WallTime{kSince});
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
    const WallTime when = execution_date(document.child("cib")).value_or(WallTime{kSince});
    const model::TransitionGraph plan = plan_at(document, when);
    const WallTime last = plan.recheck_at ? *plan.recheck_at - kMoment : when + kLater;
    EXPECT_TRUE(same_plan(plan_at(document, last), plan));
  }
}

}  // namespace
}  // namespace mainstay::scheduler
