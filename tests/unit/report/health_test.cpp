// SPDX-License-Identifier: Apache-2.0
// Whether services are up, degraded or down, and how `status` reports that.
#include "core/forecast/health.h"

#include <gmock/gmock.h>

#include <deque>

#include "core/base/format.h"
#include "core/model/agent_report.h"
#include "core/operations/drill_plan.h"
#include "core/operations/reboot_steps.h"
#include "core/report/plan/change_plan.h"
#include "core/report/status/agent_reports.h"
#include "core/report/status/health_summary.h"
#include "core/report/ui/views.h"
#include "tests/unit/report/running_cluster.h"

namespace mainstay::report {
namespace {

using forecast::Condition;
using forecast::Obstacle;
using testing::HasSubstr;
using testing::Not;

StatusView assessed(const test::Cib& cib, bool is_partial = false,
                    const model::PrivateAttributes& reports = {}) {
  ipc::ClusterStatus cluster;
  cluster.private_attributes = reports;
  cluster.connected = cluster.synced = cluster.view.quorate = true;
  static std::deque<cib_edit::Snapshot> snapshots;  // A view refers to the text of its CIB.
  snapshots.push_back({.cib = cib.document(), .is_partial = is_partial});
  const cib_edit::Snapshot& at = snapshots.back();
  StatusView view = *make_status_view(at.cib, cluster, LocalTime{});
  assess_health(view, at);
  return view;
}

/// Db is promoted on node1, and has a replica on node2.
struct Replicated {
  std::string score = {};  ///< of the replica
  test::NvPairs meta = {};
  test::Elements constraints = {};
  bool is_running = true;
  int nodes = 2;
  int bystanders = 0;  ///< further resources, which are disabled
  const char* agent = "ocf:pacemaker:Stateful";

  test::Cib cib() const {
    const test::Element db = test::primitive("Db", agent);
    test::NvPairs all_meta = meta;
    all_meta.push_back({"promotable", "true"});
    test::Element replica =
        test::node_state(2).history(db, {is_running ? test::operation_result("start", 0, 0)
                                                    : test::operation_result("monitor", 7, 7)});
    test::Cib all = test::two_nodes({test::clone("Db-clone", db).meta(all_meta)}, constraints,
                                    {test::node_state(1)
                                         .history(db, {test::operation_result("promote", 0, 0)})
                                         .transient({{"master-Db", "10"}})});
    all.nodes = test::nodes(nodes);
    if (nodes > 1) {
      if (!score.empty()) {
        replica = replica.transient({{"master-Db", score}});
      }
      all.status.push_back(replica);
    }
    for (int i = 0; i < bystanders; ++i) {
      all.resources.push_back(
          test::primitive(formatted("B{}", i)).meta({{"target-role", "Stopped"}}));
    }
    return all;
  }
  bool is_degraded() const {
    return !services_in(assessed(cib()).health, Condition::degraded).empty();
  }
};

test::Element promotion_on_node2(const std::string& score) {
  return test::location("l", "Db-clone", "node2", score).with({{"role", "Promoted"}});
}

/// Web runs on node1.
test::Cib web(const test::Elements& constraints = {}, const test::NvPairs& of_node2 = {}) {
  return test::two_nodes({test::primitive("Web").meta({{"migration-threshold", "1"}})}, constraints,
                         {test::node_running(1, {"Web"}).transient({{"pingd", "1"}, {"role", "1"}}),
                          test::node_running(2, {}, {"Web"}).transient(of_node2)});
}

test::Elements only_with(const char* attribute) {
  return {test::location(
      "l", "Web", test::rule("r", "-INFINITY", test::expression("e", attribute, "lt", "1")))};
}

TEST(Health, ACloneIsDegradedWithoutAnInstanceThatMayBePromoted) {
  EXPECT_TRUE(Replicated{}.is_degraded());
  EXPECT_TRUE(Replicated{.score = "-INFINITY"}.is_degraded());
  EXPECT_FALSE(Replicated{.score = "5"}.is_degraded());
  EXPECT_FALSE(Replicated{.score = "0"}.is_degraded());
  EXPECT_FALSE(Replicated{.constraints = {promotion_on_node2("10")}}.is_degraded());
}

TEST(Health, AReplicaRequiresNoScoreIfItsAgentElectsOnDemand) {
  const char* const agent = "ocf:heartbeat:mariadb";
  EXPECT_FALSE(Replicated{.agent = agent}.is_degraded());
  EXPECT_TRUE((Replicated{.is_running = false, .agent = agent}.is_degraded()));
}

model::PrivateAttributes unfit_on(const std::string& node) {
  const auto update =
      model::to_attribute({model::AgentReport::Kind::details,
                           "Db",
                           {"fit_for_promotion=false", "summary=cut off", "lag=9"}});
  return {{node, {{update.name, *update.value}}}};
}

TEST(Health, ACloneIsDegradedByABrokenReplica) {
  const test::Cib cib = Replicated{.score = "5"}.cib();
  const StatusView view = assessed(cib, false, unfit_on("node2"));
  EXPECT_EQ(degradation_text(view.health.at("Db-clone")),
            "has a broken replica on node2 (cut off)");
  EXPECT_EQ(health_summary(view).level, HealthSummary::Level::warning);
  EXPECT_EQ(detail_lines(view.state, view.cluster.private_attributes),
            Strings{"Db on node2: cut off; NOT fit for promotion; lag=9"});
  EXPECT_EQ(assessed(cib, false, unfit_on("node1")).health.at("Db-clone").condition(),
            Condition::up);
}

TEST(Health, PlannedOperationsPromoteABrokenReplicaOnlyIfForced) {
  using operations::Fault;
  using operations::plan_drill;
  const cib::Document cib = Replicated{.score = "5"}.cib().document();
  const StatusView view = assessed(Replicated{.score = "5"}.cib());
  const forecast::Situation cluster{
      .cib = cib,
      .state = view.state,
      .broken = forecast::broken_replicas(view.state, unfit_on("node2"))};
  const auto refusal = HasSubstr("broken replica of Db-clone on node2 (cut off) would be promoted");
  EXPECT_THAT(plan_drill(cluster, {Fault::standby, "node1"}, true)->obstacle, refusal);
  EXPECT_EQ(plan_drill(cluster, {Fault::standby, "node2"}, true)->obstacle, "");
  EXPECT_EQ(plan_drill(cluster, {Fault::resource, "", "Db"}, true)->broken.size(), 1U);
  const auto forced = plan_drill(cluster, {Fault::standby, "node1"}, true, true);
  EXPECT_EQ(forced->obstacle, "");
  EXPECT_EQ(forced->broken.size(), 1U);
  EXPECT_THAT(operations::plan_reboot(cluster, {"node1"})->obstacle, refusal);
  EXPECT_EQ(operations::plan_reboot(cluster, {.node = "node1", .is_forced = true})->obstacle, "");
}

TEST(Health, ADeadReplicaIsOneProblemWithItsConsequences) {
  const test::Element db = test::primitive("Db", "ocf:pacemaker:Stateful");
  const test::Element vip = test::primitive("VIP");
  test::Cib cib = Replicated{.constraints = {test::colocation("c", "VIP", "Db-clone")
                                                 .with({{"with-rsc-role", "Promoted"}})}}
                      .cib();
  cib.resources.push_back(vip);
  cib.status = {
      test::node_state(1)
          .history(db, {test::operation_result("promote", 0, 0)})
          .history(vip, {test::operation_result("start", 0, 0)})
          .transient({{"master-Db", "10"}}),
      test::node_state(2)
          .history(db, {{.task = "start", .call = 1, .rc = 1}, {.task = "stop", .call = 2}})
          .history(vip, {test::operation_result("monitor", 7, 7)})
          .transient({{"fail-count-Db#start_0", "INFINITY"}})};
  const Json problems = cluster_page({.cib = cib.document()}, assessed(cib))["problems"];
  ASSERT_EQ(problems.size(), 1U) << problems;
  EXPECT_EQ(problems[0]["title"], "Db has failed on node2, and does not run there");
  EXPECT_THAT(problems[0]["consequences"].get<Strings>(),
              testing::UnorderedElementsAre(HasSubstr("Db-clone runs only 1 of 2"),
                                            HasSubstr("VIP cannot fail over")));
  EXPECT_THAT(to_line(problems), Not(HasSubstr("mainstay ")));
}

TEST(Health, AnOutageIsOneProblemThatRequiresNoCleanup) {
  const test::Element vip = test::primitive("VIP");
  const auto with_outage = [&vip](int node) {
    return test::node_state(node)
        .history(vip, {{.task = "start", .call = 1, .rc = 1}, {.task = "stop", .call = 2}})
        .transient({{"fail-count-VIP#start_0", "INFINITY"}, {"#outage-VIP", "no link."}});
  };
  const test::Cib cib = test::two_nodes({vip}, {}, {with_outage(1), with_outage(2)});
  const StatusView view = assessed(cib);
  EXPECT_THAT(view.cluster.notices, testing::Contains(HasSubstr("on node2: no link. No cleanup")));
  const Json problems = cluster_page({.cib = cib.document()}, view)["problems"];
  ASSERT_EQ(problems.size(), 1U) << problems;
  EXPECT_THAT(to_line(problems[0]),
              AllOf(HasSubstr("node1 and node2 are excluded because an outage"),
                    HasSubstr("requires no cleanup")));
}

TEST(Health, ADegradationWithoutAFaultIsExplainedOnThePage) {
  const test::Cib cib = Replicated{.score = "-INFINITY"}.cib();
  const Json problems = cluster_page({.cib = cib.document()}, assessed(cib))["problems"];
  ASSERT_EQ(problems.size(), 1U) << problems;
  EXPECT_THAT(to_line(problems[0]["details"]), HasSubstr("-INFINITY on node2"));
  EXPECT_EQ(problems[0]["remedy"], "");
}

TEST(Health, AMissingWatchdogIsANotice) {
  test::Cib cib = web({}, {{"#watchdog", "5"}});
  cib.properties = {{"stonith-watchdog-timeout", "10s", "wait"}};
  EXPECT_THAT(assessed(cib).cluster.notices,
              testing::ElementsAre(HasSubstr("the watchdog of node1 is missing")));
}

TEST(Health, ACloneIsDegradedWithoutAnInstance) {
  const auto clone =
      assessed(Replicated{.score = "5", .is_running = false}.cib()).health["Db-clone"];
  EXPECT_EQ(degradation_text(clone), "runs only 1 of 2 instances");
}

TEST(Health, ACloneIsNotDegradedByItsConfiguration) {
  EXPECT_FALSE(Replicated{.nodes = 1}.is_degraded());
  EXPECT_FALSE(
      (Replicated{.score = "5", .constraints = {promotion_on_node2("-INFINITY")}}.is_degraded()));
  EXPECT_FALSE((Replicated{.constraints = {test::location("l", "Db-clone", "node2", "-INFINITY")},
                           .is_running = false}
                    .is_degraded()));
  for (const test::NvPair& option : test::NvPairs{
           {"target-role", "Stopped"}, {"target-role", "Unpromoted"}, {"is-managed", "false"}}) {
    EXPECT_FALSE(Replicated{.meta = {option}}.is_degraded()) << option.name << "=" << option.value;
  }
}

TEST(Health, ALargeClusterHasTheSameVerdictForAClone) {
  EXPECT_TRUE((Replicated{.score = "-INFINITY", .bystanders = 3000}.is_degraded()));
  EXPECT_FALSE((Replicated{.score = "5", .bystanders = 3000}.is_degraded()));
}

TEST(Health, ABanAFailCountOrLostConnectivityDegradesAResource) {
  EXPECT_EQ(assessed(web()).health["Web"].survives, true);
  for (const test::Cib& cib :
       {web({test::location("cli-ban-Web-on-node2", "Web", "node2", "-INFINITY")}),
        web({}, {{"fail-count-Web#monitor_10000", "1"}}),
        web(only_with("pingd"), {{"pingd", "0"}})}) {
    const forecast::ServiceHealth service = assessed(cib).health["Web"];
    EXPECT_EQ(service.obstacle, Obstacle::no_node) << cib.xml();
    EXPECT_EQ(service.node, "node1");
  }
}

TEST(Health, ADeliberateRestrictionDoesNotDegradeAResource) {
  test::Cib apart = web({test::colocation("c", "Web", "Other", "-INFINITY")});
  apart.resources.push_back(test::primitive("Other"));
  apart.status[1] = test::node_running(2, {"Other"}, {"Web"});
  for (const test::Cib& cib :
       {web({test::location("pin", "Web", "node2", "-INFINITY")}), web({}, {{"standby", "on"}}),
        web(only_with("role"), {{"role", "0"}}), apart}) {
    const forecast::ServiceHealth service = assessed(cib).health["Web"];
    EXPECT_EQ(service.condition(), Condition::up) << cib.xml();
    EXPECT_EQ(service.survives, false) << cib.xml();
  }
}

TEST(Health, AResourceIsDegradedIfItsNodeCannotBeFenced) {
  for (const int bystanders : {0, 3000}) {
    for (const char* const fenced : {"node1", "node2"}) {
      test::Cib cib = web();
      cib.properties = {};
      cib.resources.push_back(
          test::primitive("F", "stonith:fence_ipmilan").params({{"pcmk_host_list", fenced}}));
      for (int i = 0; i < bystanders; ++i) {
        cib.resources.push_back(
            test::primitive(formatted("B{}", i)).meta({{"target-role", "Stopped"}}));
      }
      EXPECT_EQ(assessed(cib).health["Web"].obstacle,
                std::string_view(fenced) == "node1" ? Obstacle::none : Obstacle::no_fencing)
          << bystanders;
    }
  }
}

/// Db runs on the remote node far1. Two constraints, whose IDs begin with `ban`, keep it there.
test::Cib on_remote_node(const std::string& ban, bool is_promotable, bool has_fencing) {
  const test::Element far = test::primitive("far1", "ocf:pacemaker:remote").op("monitor", "10s");
  const test::Element db = test::primitive("Db", "ocf:pacemaker:Stateful");
  test::HistoryOp monitor = test::operation_result("monitor", 0, 0);
  monitor.interval_ms = 10'000;
  test::Element top = test::group("Top", {db});
  if (is_promotable) {
    top = test::clone("Top", db).meta({{"promotable", "true"}});
  }
  test::Cib cib = test::two_nodes(
      {far, top},
      {test::location(ban + "1", "Top", "node1", "-INFINITY"),
       test::location(ban + "2", "Top", "node2", "-INFINITY")},
      {test::node_state(1).history(far, {test::operation_result("start", 0, 0), monitor}),
       test::node_state(2),
       test::Element("node_state", {{"id", "far1"}, {"uname", "far1"}, {"remote_node", "true"}})
           .history(db, {test::operation_result(is_promotable ? "promote" : "start", 0, 0)})
           .transient({{"master-Db", "10"}})});
  if (has_fencing) {
    cib.properties = {};
    cib.resources.push_back(test::primitive("F", "stonith:fence_ipmilan")
                                .params({{"pcmk_host_list", "node1 node2 far1"}}));
  }
  return cib;
}

TEST(Health, ALostRemoteNodeDoesNotReturn) {
  for (const bool is_promotable : {false, true}) {
    for (const bool has_fencing : {false, true}) {
      SCOPED_TRACE(formatted("promotable: {}, fencing: {}", is_promotable, has_fencing));
      const char* const unit = is_promotable ? "Top" : "Db";
      const auto pinned =
          assessed(on_remote_node("pin", is_promotable, has_fencing)).health.at(unit);
      EXPECT_EQ(pinned.survives, false);
      EXPECT_EQ(pinned.obstacle, Obstacle::none);
      EXPECT_EQ(
          assessed(on_remote_node("cli-ban-", is_promotable, has_fencing)).health.at(unit).obstacle,
          is_promotable ? Obstacle::no_replica : Obstacle::no_node);
    }
  }
}

TEST(Health, AResourceLeavesALostRemoteNode) {
  for (const bool has_fencing : {false, true}) {
    test::Cib cib = on_remote_node("pin", false, has_fencing);
    cib.constraints.pop_back();
    EXPECT_EQ(assessed(cib).health.at("Db").survives, true) << has_fencing;
    EXPECT_THAT(
        plan_change(cib.document(), {}, {}, {.node_down = "far1"})->text,
        AllOf(testing::ContainsRegex("(Top|Db) would be [^\n]*node2"), Not(HasSubstr("blocked"))));
  }
}

TEST(Health, AResourceStaysOnALostRemoteNodeThatIsUnmanaged) {
  test::Cib cib = on_remote_node("pin", false, false);
  cib.constraints.pop_back();
  cib.resources[0] = cib.resources[0].meta({{"is-managed", "false"}});
  EXPECT_THAT(plan_change(cib.document(), {}, {}, {.node_down = "far1"})->text,
              Not(HasSubstr("would be started (node2)")));
}

TEST(Health, AResourceStaysOnALostRemoteNodeWhoseMonitorToleratesTheLoss) {
  for (const char* on_fail : {"ignore", "block"}) {
    for (const bool has_fencing : {false, true}) {
      SCOPED_TRACE(formatted("on-fail: {}, fencing: {}", on_fail, has_fencing));
      test::Cib cib = on_remote_node("pin", false, has_fencing);
      cib.constraints.pop_back();
      cib.resources[0] = test::primitive("far1", "ocf:pacemaker:remote")
                             .op("monitor", "10s", {{"on-fail", on_fail}});
      EXPECT_THAT(
          plan_change(cib.document(), {}, {}, {.node_down = "far1"})->text,
          Not(testing::ContainsRegex("(Top|Db) would be [^\n]*node2|far1 would be fenced")));
    }
  }
}

TEST(Health, LostRedundancyIsAWarningWithARemedy) {
  const StatusView view = assessed(Replicated{}.cib());
  EXPECT_THAT(health_line(health_summary(view)),
              HasSubstr("WARNING - 1 resource running. Db-clone cannot fail over."));
  EXPECT_THAT(status_text(view, false, false),
              HasSubstr("Db-clone cannot fail over: no other running instance"));
  EXPECT_THAT(
      status_text(
          assessed(web({test::location("cli-ban-Web-on-node2", "Web", "node2", "-INFINITY")})),
          false, false),
      HasSubstr("To remove the ban, run: mainstay resource clear Web"));
  EXPECT_EQ(health_summary(assessed(Replicated{.score = "5"}.cib())).level,
            HealthSummary::Level::ok);
  EXPECT_EQ(health_summary(assessed(Replicated{}.cib(), true)).level, HealthSummary::Level::ok);
}

TEST(Health, HiddenFenceDevicesAreNotReportedAsMissing) {
  test::Cib cib = web();
  cib.properties = {};
  EXPECT_THAT(status_text(assessed(cib), false, true), HasSubstr("stonith-enabled=false"));
  EXPECT_THAT(status_text(assessed(cib, true), false, true), Not(HasSubstr("stonith-enabled")));
}

TEST(Health, APlanNamesTheRedundancyThatAChangeTakes) {
  const auto plan_with = [](const char* id) {
    const cib::Edit edit{.path = "/cib/configuration/constraints",
                         .xml = test::location(id, "Web", "node2", "-INFINITY").xml()};
    return plan_change(web().document(), {{edit}, {}, {}}, {})->text;
  };
  EXPECT_THAT(plan_with("cli-ban-Web-on-node2"),
              HasSubstr("Warning: afterwards, Web cannot fail over"));
  EXPECT_THAT(plan_with("pin"), Not(HasSubstr("fail over")));
  EXPECT_THAT(
      plan_change(Replicated{.score = "5"}.cib().document(), {}, {}, {.standby = "node2"})->text,
      HasSubstr("Reduced redundancy:\n  Db:1 would be stopped"));
}

}  // namespace
}  // namespace mainstay::report
