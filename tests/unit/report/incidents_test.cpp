// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include "core/base/format.h"
#include "core/history/availability.h"
#include "core/history/events.h"
#include "core/history/incident_report.h"
#include "core/history/recorder.h"

namespace mainstay::history {
namespace {

using testing::HasSubstr;
using testing::Not;
namespace observed = model::observed;
using observed::Presence;

/// The group Site (VIP, Web), Mail, and App, which is ordered after Mail.
cib::Document cib_with(const Strings& running_on_a) {
  const char* const agent = R"(class="ocf" provider="heartbeat" type="Dummy")";
  std::string history;
  for (const std::string id : {"VIP", "Web", "Mail", "App"}) {
    history += formatted(
        R"(<lrm_resource id="{0}" {1}><lrm_rsc_op id="{0}_last_0" operation="{2}" interval="0"
           call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:x"/></lrm_resource>)",
        id, agent, std::ranges::count(running_on_a, id) > 0 ? "start" : "stop");
  }
  return *cib::Document::parse(formatted(R"(<cib have-quorum="1" epoch="1"><configuration>
    <nodes><node id="1" uname="a"/></nodes><resources>
    <group id="Site"><primitive id="VIP" {0}/><primitive id="Web" {0}/></group>
    <primitive id="Mail" {0}/><primitive id="App" {0}/></resources>
    <constraints><rsc_order id="o" first="Mail" then="App"/></constraints></configuration><status>
    <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
    <lrm id="1"><lrm_resources>{1}</lrm_resources></lrm></node_state></status></cib>)",
                                         agent, history),
                               "test");
}

/// Members that record the same observations, each by its own clock. Times are in seconds.
class Incidents : public testing::Test {
 protected:
  struct Member {
    Recorder recorder;
    int skew = 0;
    int lines = 0;
  };

  Incidents() {
    join(0, "b");
    all(0, observed::Idle{});
  }

  static WallTime moment(int second) {
    return WallTime(std::chrono::seconds(1'800'000'000 + second));
  }

  void one(const std::string& node, int second, const observed::Observation& what) {
    Member& member = members[node];
    member.recorder.observe(what, position, {cib, {moment(second + member.skew)}, Duration(3000)});
    while (!member.recorder.facts().empty()) {
      journals[node] +=
          formatted("1.0 {} mainstayd[1]: history line={} {} event=history\n", node, ++member.lines,
                    render_fields(take_line(member.recorder.facts())));
    }
  }
  void all(int second, const observed::Observation& what) {
    ++position;
    for (const auto& [node, member] : members) {
      one(node, second, what);
    }
  }
  void join(int second, const std::string& node, int skew = 0) {
    members[node].skew = skew;
    membership.nodes[node] = Presence::online;
    all(second, membership);
  }
  void fails(int second, const char* resource) {
    all(second, observed::ActionEnded{{"a", resource, "monitor", Duration(1000), 0, 7}, "gone"});
  }
  void stops(int second, const char* resource) {
    all(second, observed::Withdrawal{resource, "a", "stop", "because of VIP"});
    all(second, observed::ActionEnded{{"a", resource, "stop"}, ""});
  }
  void starts(int second, const char* resource, const char* node = "a") {
    all(second, observed::ActionEnded{{node, resource, "start"}, ""});
  }

  std::string render(std::string (*output)(const Chronicle&)) {
    query.live.clear();
    for (const auto& [node, member] : members) {
      query.live.push_back(node);
    }
    return output(Chronicle(journals, query));
  }
  Json incidents() { return parse_json(render(incidents_json))["incidents"]; }
  Json row(const char* resource) {
    query.resource = resource;
    return parse_json(render(availability_json))["resources"].at(0);
  }

  cib::Document cib = cib_with({"VIP", "Web", "Mail", "App"});
  observed::Membership membership{{{"a", Presence::online}}, true};
  std::map<std::string, Member> members;
  std::map<std::string, std::string> journals;
  std::uint64_t position = 0;
  Query query{.since = moment(0), .now = moment(100)};
};

TEST_F(Incidents, SeparateSimultaneousFailuresWithTheirDependents) {
  fails(10, "VIP");
  fails(10, "Mail");
  for (const char* resource : {"Web", "App", "VIP", "Mail"}) {
    stops(11, resource);
  }
  starts(12, "VIP");
  starts(15, "Web");
  const Json found = incidents();
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0]["title"],
            "VIP: monitor failed on a: not running (gone); Web and VIP down for 4.000 s");
  EXPECT_EQ(found[0]["status"], "resolved");
  EXPECT_EQ(found[1]["resources"], (Strings{"App", "Mail"}));
  EXPECT_EQ(found[1]["status"], "ongoing");
  EXPECT_EQ(row("App")["unplanned_ms"], 89'000);
}

TEST_F(Incidents, TurnUnplannedWhenAPlannedStartFails) {
  all(10, observed::CibChanged{"alice", "a", "0.2.0", "ban Web"});
  stops(10, "Web");
  all(12, observed::ActionEnded{{"b", "Web", "start", {}, 0, 1}, ""});
  starts(17, "Web");
  ASSERT_EQ(incidents().size(), 1U);
  EXPECT_EQ(incidents()[0]["cause"], "alice: ban Web");
  EXPECT_EQ(row("Web")["planned_ms"], 2000);
  EXPECT_EQ(row("Web")["unplanned_ms"], 5000);
  EXPECT_EQ(row("Web")["outage_count"], 1);
}

TEST_F(Incidents, CountALiveMigrationAsUptime) {
  all(10, observed::CibChanged{"alice", "a", "0.2.0", "ban App"});
  all(10, observed::Withdrawal{"App", "a", "migrate_to", ""});
  all(15, observed::ActionEnded{{"b", "App", "migrate_from"}, ""});
  stops(15, "App");
  EXPECT_EQ(incidents().size(), 1U);
  EXPECT_EQ(row("App")["up_ms"], 100'000);
}

TEST_F(Incidents, AreCountedOnceByNodesWithDifferentClocks) {
  join(10, "c", -4);
  fails(11, "Web");
  starts(13, "Web");
  all(13, observed::Idle{});
  members.erase("b");
  join(30, "d", 4);
  all(30, observed::Idle{});
  fails(31, "Web");
  members.erase("c");
  starts(34, "Web");
  EXPECT_EQ(incidents().size(), 2U);
  EXPECT_EQ(row("Web")["unplanned_ms"], 5000);
}

TEST_F(Incidents, FollowThePartitionWithQuorum) {
  join(1, "c");
  all(1, observed::Idle{});
  one("b", 20, observed::Membership{{{"a", Presence::lost}, {"b", Presence::online}}, false});
  membership.nodes["b"] = Presence::lost;
  one("c", 21, membership);
  ASSERT_EQ(incidents().size(), 1U);
  EXPECT_EQ(incidents()[0]["title"], "b was lost; no downtime");
  EXPECT_EQ(row("Web")["up_ms"], 100'000);
}

TEST_F(Incidents, KeepTheLossOfANodeThatTheMajoritySawFirst) {
  join(1, "c");
  all(1, observed::Idle{});
  membership.nodes["b"] = Presence::lost;
  one("c", 19, membership);
  one("b", 20, observed::Membership{{{"a", Presence::lost}, {"b", Presence::online}}, true});
  members.erase("b");
  ASSERT_EQ(incidents().size(), 1U);
  EXPECT_EQ(incidents()[0]["cause"], "b was lost");
}

TEST_F(Incidents, IncludeTheTimeToDetectALostNode) {
  membership.nodes["a"] = Presence::lost;
  all(20, membership);
  all(20, observed::FencingRequested{"a", "reboot", "mainstayd"});
  all(22, model::FencingEvent{"a", "reboot", "b", "", "", true, ""});
  starts(23, "Web", "b");
  EXPECT_EQ(incidents().size(), 1U);
  EXPECT_EQ(row("Web")["unplanned_ms"], 6000);
}

TEST_F(Incidents, ReportDroppedLinesAndSilenceAsUnknown) {
  fails(10, "Web");
  ++members["b"].lines;
  starts(20, "Web");
  EXPECT_EQ(incidents()[0]["status"], "unknown");
  members["b"].recorder.checkpoint(moment(50));
  all(50, observed::Idle{});
  EXPECT_EQ(incidents()[0]["complete"], false);
  EXPECT_EQ(row("Mail")["unknown_ms"], 40'000);
  query.now = moment(5000);
  EXPECT_EQ(row("Mail")["up_ms"], 10'000);
}

TEST_F(Incidents, ReportAPowerLossOfAllNodesAsCritical) {
  members.clear();
  cib = cib_with({"Mail"});
  join(50, "b");
  starts(53, "VIP");
  starts(54, "Web");
  const Json found = incidents();
  ASSERT_EQ(found.size(), 1U);
  EXPECT_THAT(found[0]["cause"].get<std::string>(), HasSubstr("power loss of all nodes"));
  EXPECT_EQ(found[0]["severity"], "critical");
  EXPECT_EQ(found[0]["resources"], (Strings{"App", "VIP", "Web"}));
  EXPECT_EQ(found[0]["complete"], false);
  EXPECT_EQ(row("Web")["unplanned_ms"], 4000);
  EXPECT_EQ(row("Mail")["unplanned_ms"], 0);
}

TEST_F(Incidents, TakeTheStateAtTheStartFromACheckpoint) {
  fails(10, "Web");
  cib = cib_with({"VIP"});
  all(11, observed::Idle{});
  journals.clear();
  members["b"].recorder.checkpoint(moment(50));
  all(50, observed::Idle{});
  query.since = moment(60);
  EXPECT_EQ(row("VIP")["up_ms"], 40'000);
  EXPECT_EQ(row("Web")["unplanned_ms"], 40'000);
  EXPECT_EQ(incidents()[0]["status"], "ongoing");
}

TEST_F(Incidents, MarkTruncation) {
  for (std::size_t i = 0; i < kMaxIncidents + 2; ++i) {
    fails(10, "Mail");
    starts(10, "Mail");
  }
  EXPECT_THAT(render(report::incidents_text), HasSubstr("2 earlier incidents are omitted"));
}

TEST_F(Incidents, NameNothingThatTheAclsHide) {
  fails(10, "VIP");
  stops(11, "Web");
  ASSERT_TRUE(
      cib.apply({{cib::Edit::Kind::remove, "/cib/configuration//primitive[@id='VIP']"}}, {}, {}));
  query.visibility.emplace(cib);
  for (const std::string& text :
       {render(incidents_json), render(availability_json), render(report::events_json),
        render(report::events_text), report::followed_events("b", journals["b"], query, true)}) {
    EXPECT_THAT(text, HasSubstr("Web"));
    EXPECT_THAT(text, Not(testing::ContainsRegex("VIP|gone")));
  }
}

}  // namespace
}  // namespace mainstay::history
