// SPDX-License-Identifier: Apache-2.0
// The decisions of `check`, `drill` and `cluster rolling-reboot`, on simulated clusters.
#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/defaults.h"
#include "core/cib_edit/initial_cib.h"
#include "core/cib_edit/settings.h"
#include "core/operations/cluster_checks.h"
#include "core/operations/drill_report.h"
#include "core/operations/reboot_steps.h"
#include "core/report/config/node_references.h"
#include "core/scheduler/read/reader.h"
#include "tests/support/cib_builder.h"

namespace mainstay::operations {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;
using testing::IsEmpty;

/// The group Site, with VIP and Web, runs on node2 of three nodes that can all be fenced.
class Operations : public testing::Test {
 protected:
  Operations() {
    test::Cib cib{.epoch = 1,
                  .quorate = true,
                  .properties = {{"self-healing", "true", "healing"}},
                  .nodes = test::nodes(3),
                  .sections = {test::rsc_defaults({{"resource-stickiness", "1"}}, "defaults")},
                  .status = {test::node_state(1), test::node_state(2), test::node_state(3)}};
    cib.resources = {
        test::group("Site", {test::primitive("VIP", "ocf:heartbeat:IPaddr2").op("monitor", "10s"),
                             test::primitive("Web", "systemd:apache2").op("monitor", "10s")}),
        test::primitive("pdu", "stonith:fence_x")
            .params({{"pcmk_host_list", "node1 node2 node3"}})};
    cib.constraints = {test::location("start", "Site", "node2", "10")};
    cib_ = cib.document();
    change(cib_edit::CibChange{});
    remove("rsc_location[@id='start']");
  }

  void change(const Result<cib_edit::CibChange>& change) {
    ASSERT_TRUE(change) << change.error().context;
    const Status applied = cib_.apply(change->edits, {}, {});
    ASSERT_TRUE(applied) << applied.error().context;
    ASSERT_TRUE(forecast::settle(cib_, {}, {}));
    state_ = *scheduler::read_cluster_state(cib_.root(), {});
  }
  void edit(cib::Edit edit) { change(cib_edit::CibChange{{std::move(edit)}, {}, {}}); }
  void add(const std::string& section, const test::Element& element) {
    edit({.path = "/cib/configuration/" + section, .xml = element.xml()});
  }
  void remove(const std::string& step) {
    edit({.kind = cib::Edit::Kind::remove, .path = "/cib/configuration//" + step});
  }
  void ban(const std::string& resource, const std::string& node) {
    add("constraints", test::location(resource + node, resource, node, "-INFINITY"));
  }

  forecast::Situation cluster() const { return {cib_, state_, {}, "node1", needed_}; }
  DrillPlan plan(const DrillTarget& target) const { return *plan_drill(cluster(), target, true); }
  Strings nodes_of(const std::string& resource) const {
    return forecast::providers_of(state_)[{resource}];
  }

  cib::Document cib_;
  model::ClusterState state_;
  std::set<std::string> needed_;
};

auto finding(Severity severity, const std::string& text) {
  return AllOf(Field(&Finding::severity, severity), Field(&Finding::problem, HasSubstr(text)));
}

TEST_F(Operations, AGoodClusterHasNoFindings) {
  EXPECT_THAT(nodes_of("Web"), ElementsAre("node2"));
  EXPECT_THAT(check_failover(cluster()), IsEmpty());
  EXPECT_THAT(check_configuration(cluster()), IsEmpty());
  EXPECT_THAT(degradations(cluster()), IsEmpty());
  remove("nvpair[@id='healing']");
  EXPECT_THAT(check_configuration(cluster()),
              ElementsAre(finding(Severity::notice, "self-healing")));
}

TEST_F(Operations, ALossIsNotAbsorbedWithoutFencingOrQuorum) {
  edit({.kind = cib::Edit::Kind::set_attributes,
        .path = "/cib/configuration//nvpair[@name='pcmk_host_list']",
        .attributes = {{"value", "node1 node3"}}});
  needed_ = {"node3"};
  EXPECT_THAT(check_failover(cluster()),
              ElementsAre(finding(Severity::error,
                                  "node2 is lost, these resources do not fail over: VIP, Web"),
                          finding(Severity::error, "node3 is lost, the other nodes lose quorum")));
  EXPECT_THAT(plan({Fault::fence, "node2"}).obstacle, HasSubstr("no device can fence node2"));
  EXPECT_THAT(plan({Fault::fence, "node3"}).obstacle, HasSubstr("lose quorum"));
}

TEST_F(Operations, TheUnitOfPostgresqlMustNotStartTheServerOfTheNativeAgent) {
  edit({.path = "/cib/configuration/resources",
        .xml = R"(<primitive id="db" class="ocf" provider="mainstay" type="postgresql"/>)"});
  EXPECT_THAT(inspections_for(cib_, state_, "node1").units,
              testing::Contains(Field(&UnitFact::unit, "postgresql")));
}

TEST_F(Operations, AConfinedResourceIsAWarningAndNeedsItsAgentOnlyThere) {
  ban("VIP", "node1");
  ban("Site", "node3");
  EXPECT_THAT(check_failover(cluster()),
              ElementsAre(Field(&Finding::problem, HasSubstr("VIP, Web"))));
  EXPECT_EQ(check_failover(cluster()).at(0).severity, Severity::warning);
  const Inspections elsewhere = inspections_for(cib_, state_, "node3");
  EXPECT_THAT(elsewhere.agents, IsEmpty());
  EXPECT_THAT(elsewhere.units, ElementsAre(Field(&UnitFact::unit, "apache2")));
  EXPECT_THAT(elsewhere.devices,
              ElementsAre(Field(&DeviceUse::targets, ElementsAre("node1", "node2"))));
  EXPECT_EQ(inspections_for(cib_, state_, "node2").agents.size(), 1U);
}

TEST_F(Operations, MissingFilesMayBeOnSharedStorage) {
  const ResourceFacts facts{true, {{"VIP", "ocf:heartbeat:IPaddr2", true, 5, "no ip"}}};
  EXPECT_THAT(check_resources(cluster(), "node1", facts),
              ElementsAre(finding(Severity::error, "no ip")));
  add("resources/group[@id='Site']", test::primitive("Data", "ocf:heartbeat:Filesystem"));
  EXPECT_THAT(check_resources(cluster(), "node1", facts),
              ElementsAre(finding(Severity::warning, "no ip")));
  EXPECT_THAT(check_resources(cluster(), "node2", facts),
              ElementsAre(finding(Severity::error, "no ip")));
}

TEST_F(Operations, ANewNodeWithoutADeviceGivesAWarning) {
  EXPECT_THAT(report::new_node_warning(cib_, "node4", {}).value_or(""),
              HasSubstr("no device can fence node4"));
  EXPECT_FALSE(report::new_node_warning(cib_, "node3", {}));
}

TEST_F(Operations, OnlyAResourceWithoutDependentsIsStoppedDirectly) {
  EXPECT_TRUE(plan({Fault::resource, "", "Web"}).stops_resource);
  EXPECT_FALSE(plan({Fault::resource, "", "VIP"}).stops_resource);
  EXPECT_EQ(plan({Fault::resource, "", "Site"}).target,
            (DrillTarget{Fault::resource, "node2", "Web"}));
  EXPECT_FALSE(plan_drill(cluster(), {Fault::resource, "", "Web"}, false)->stops_resource);
  EXPECT_FALSE(plan_drill(cluster(), {Fault::resource, "node3", "Web"}, true));
  EXPECT_FALSE(plan_drill(cluster(), {Fault::standby, "node9"}, true));
}

TEST_F(Operations, ADrillIsRefusedIfTheFailureIsNotRecovered) {
  for (const char* policy : {"block", "stop", "ignore"}) {
    edit({.kind = cib::Edit::Kind::set_attributes,
          .path = "/cib/configuration//primitive[@id='Web']//op",
          .attributes = {{"on-fail", policy}}});
    EXPECT_THAT(plan({Fault::resource, "", "Web"}).obstacle, HasSubstr("no recovery")) << policy;
  }
  remove("primitive[@id='Web']//op");
  EXPECT_THAT(plan({Fault::resource, "", "Web"}).obstacle, HasSubstr("no recurring monitor"));
}

TEST_F(Operations, TheSeriesCoversAgentsAndNodesAndSkipsTheLocalFencing) {
  Strings lines;
  for (const DrillTarget& target : drill_series(cluster())) {
    lines.push_back(drill_title(plan(target)) + (plan(target).is_inapplicable ? " skipped" : ""));
  }
  EXPECT_THAT(lines, ElementsAre(HasSubstr("Fail VIP"), HasSubstr("Fail Web"), "Drain node2",
                                 "Fence node1 skipped", "Fence node2", "Fence node3"));
}

TEST_F(Operations, ADrillFencesNoPrimaryThatItsPlanDidNotShow) {
  add("resources", test::clone("Db-clone", test::primitive("Db", "ocf:pacemaker:Stateful"))
                       .meta({{"promotable", "true"}}));
  add("constraints",
      test::location("next", "Db-clone", "node2", "50").with({{"role", "Promoted"}}));
  const DrillPlan of_replica = plan({Fault::fence, "node3"});
  EXPECT_EQ(limit_to_agreed(plan({Fault::fence, "node3"}), of_replica).obstacle, "");

  add("constraints",
      test::location("lead", "Db-clone", "node3", "100").with({{"role", "Promoted"}}));
  const DrillPlan of_primary = plan({Fault::fence, "node3"});
  EXPECT_THAT(limit_to_agreed(of_primary, of_replica).obstacle,
              HasSubstr("Db-clone is now promoted on node3"));
  EXPECT_TRUE(limit_to_agreed(of_primary, of_replica).is_inapplicable);
  EXPECT_EQ(limit_to_agreed(of_primary, of_primary).obstacle, "");
  EXPECT_EQ(limit_to_agreed(of_replica, of_primary).obstacle, "");
}

TEST_F(Operations, ADrillRestoresConfigurationAndPlacement) {
  const std::string configuration = cib_edit::xml_text(cib_.root().child("configuration"));
  const forecast::Providers before = forecast::providers_of(state_);
  const DrillTarget target{Fault::standby, "node2"};
  change(begin_drill(cib_, target));
  EXPECT_EQ(drill_record(cib_), target);
  EXPECT_THAT(degradations(cluster()),
              ElementsAre(HasSubstr("another drill"), "node2 is in standby"));
  change(end_fault(cib_, state_, target));
  EXPECT_NE(forecast::providers_of(state_), before);
  change(fail_back(cib_, before, {}));
  change(end_drill(cib_));
  EXPECT_EQ(forecast::providers_of(state_), before);
  EXPECT_EQ(cib_edit::xml_text(cib_.root().child("configuration")), configuration);
}

TEST_F(Operations, NoFailbackIsTriedIfTheResourceWouldMoveAwayAgain) {
  const forecast::Providers before = forecast::providers_of(state_);
  add("constraints", test::location("prefer", "Site", "node3", "100"));
  EXPECT_THAT(fail_back(cib_, before, {})->edits, IsEmpty());
}

TEST_F(Operations, ARebootKeepsAnEarlierStandbyAndEndsItsOwn) {
  change(cib_edit::set_node_attribute(cib_, {"node3"}, "standby", "on"));
  const std::string configuration = cib_edit::xml_text(cib_.root().child("configuration"));
  change(store_records(cib_, {{"node1"}, {"node2"}, {"node3"}}));
  Strings order;
  for (auto left = reboot_records(cib_, "node1"); !left.empty();
       left = reboot_records(cib_, "node1")) {
    RebootPlan next = *plan_reboot(cluster(), left.front());
    ASSERT_EQ(next.obstacle, "");
    order.push_back(next.record.node);
    next.record.boot_id = "a-b";
    for (const RebootStage stage :
         {RebootStage::draining, RebootStage::rebooting, RebootStage::restoring}) {
      next.record.stage = stage;
      change(store_records(cib_, {next.record}));
      EXPECT_EQ(reboot_records(cib_, next.record.node).front(), next.record);
      EXPECT_EQ(forecast::node_named(state_, next.record.node)->standby,
                stage != RebootStage::restoring || next.record.node == "node3");
    }
    change(store_records(cib_, {{next.record.node, RebootStage::done}}));
  }
  EXPECT_THAT(order, ElementsAre("node2", "node3", "node1"));
  EXPECT_EQ(cib_edit::xml_text(cib_.root().child("configuration")), configuration);
}

TEST_F(Operations, ForceAcceptsStoppedResourcesButNoLossOfQuorum) {
  ban("Site", "node1");
  ban("Site", "node3");
  EXPECT_THAT(plan_reboot(cluster(), {"node2"})->obstacle,
              HasSubstr("no other node can run VIP, Web"));
  const RebootRecord forced{.node = "node2", .is_forced = true};
  EXPECT_EQ(plan_reboot(cluster(), forced)->obstacle, "");
  EXPECT_THAT(plan_reboot(cluster(), forced)->record.accepted_down, ElementsAre("VIP", "Web"));
  needed_ = {"node2"};
  EXPECT_THAT(plan_reboot(cluster(), forced)->obstacle, HasSubstr("no quorum"));
}

TEST(NeededForQuorum, FollowsTheRulesOfVotequorum) {
  model::ClusterStatus cluster;
  model::View& view = cluster.view;
  view.hosts = view.configured = {{1, "a"}, {2, "b"}};
  EXPECT_THAT(forecast::needed_for_quorum(cluster), ElementsAre("a", "b"));
  view.quorum = {.tie_breaker = 1};
  EXPECT_THAT(forecast::needed_for_quorum(cluster), ElementsAre("a"));
  view.quorum = {.two_node = true};
  EXPECT_THAT(forecast::needed_for_quorum(cluster), IsEmpty());
  view.quorum = {.device_votes = 1};
  EXPECT_THAT(forecast::needed_for_quorum(cluster), IsEmpty());
  cluster.is_device_silent = true;
  EXPECT_THAT(forecast::needed_for_quorum(cluster), ElementsAre("a", "b"));
  view.quorum = {};
  view.configured.push_back({3, "c"});
  EXPECT_THAT(forecast::needed_for_quorum(cluster), ElementsAre("a", "b"));
  view.votes = {{1, 3}};
  EXPECT_THAT(forecast::needed_for_quorum(cluster), ElementsAre("a"));
  EXPECT_EQ(forecast::with_quorum({.node_down = "a"}, cluster).quorum, "no");
  EXPECT_EQ(forecast::with_quorum({.node_down = "b"}, cluster).quorum, "");
  EXPECT_EQ(forecast::with_quorum({.node_down = "a", .quorum = "yes"}, cluster).quorum, "yes");
}

TimePoint at_ms(int milliseconds) {
  return TimePoint(Duration(milliseconds));
}

TEST(Timeline, CountsTheTimeBeforeTheClusterNoticesAFault) {
  Timeline timeline;
  timeline.observe({{{"Web"}, {"a"}}, {{"Clone"}, {"a", "b"}}, {{"Other"}, {"b"}}}, at_ms(0));
  timeline.observe({{{"Web"}, {}}, {{"Clone"}, {"b"}}, {{"Other"}, {"b"}}}, at_ms(5000));
  timeline.observe({{{"Web"}, {"b"}}, {{"Clone"}, {"b"}}, {{"Other"}, {"b"}}}, at_ms(5300));
  const auto outage = [](const char* name, int milliseconds) {
    return AllOf(Field(&Outage::service, name), Field(&Outage::downtime, Duration(milliseconds)));
  };
  EXPECT_THAT(timeline.outages(), ElementsAre(outage("Web", 300), outage("Clone", 0)));
  EXPECT_THAT(timeline.outages({{"a", "", at_ms(3000), at_ms(5000)}}),
              ElementsAre(outage("Web", 2300), outage("Clone", 0)));
  EXPECT_THAT(timeline.outages({{"b", "Other", at_ms(100), at_ms(200)}}),
              Contains(outage("Other", 100)));
}

TEST(PowerOffEstimate, LeavesOutDelaysAndFailedAttempts) {
  PowerOffEstimate estimate("a", at_ms(1000));
  fencing::Fencing operation{.target = "a",
                             .attempts = {{.action = "reboot", .delay = Duration(5000)}}};
  estimate.observe({operation}, at_ms(1100));
  EXPECT_EQ(estimate.earliest(), at_ms(6000));
  estimate.observe({operation}, at_ms(9000));
  operation.attempts.push_back({.action = "off"});
  estimate.observe({operation}, at_ms(9200));
  operation.attempts.push_back({.action = "on"});
  estimate.observe({operation}, at_ms(9900));
  EXPECT_EQ(estimate.earliest(), at_ms(9000));
}

TEST(InitialCib, IsOlderThanAnyConfigurationAndYieldsToEveryDefault) {
  const auto stickiness_after = [](const auto& make_change) {
    cib::Document cib = cib_edit::initial_cib();
    cib::Change edits = make_change(cib)->edits;
    edits.push_back({.path = "/cib/configuration/resources", .xml = test::primitive("A").xml()});
    EXPECT_TRUE(cib.apply(edits, {}, {}));
    return scheduler::read_cluster_state(cib.root(), {})->resources.at(0).stickiness;
  };
  const auto update = [](const Options& values) {
    return [values](const cib::Document& cib) {
      return cib_edit::set_defaults(cib, "rsc_defaults", values);
    };
  };
  EXPECT_EQ(cib_edit::initial_cib().version(), cib::Version{});
  EXPECT_EQ(stickiness_after(update({{"migration-threshold", "3"}})), 1);
  EXPECT_EQ(stickiness_after(update({{"resource-stickiness", "100"}})), 100);
  EXPECT_EQ(stickiness_after(update({{"resource-stickiness", ""}})), 0);
  EXPECT_EQ(
      stickiness_after([](const cib::Document& cib) {
        return cib_edit::create_default_set(cib, "rsc_defaults", {"meta", "resource-stickiness=7"});
      }),
      7);
}

}  // namespace
}  // namespace mainstay::operations
