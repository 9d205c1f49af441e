// SPDX-License-Identifier: Apache-2.0
// A command that sets a value makes it the effective one. Otherwise it fails, changes nothing and
// names what overrides the value. The scheduler judges what is effective.
#include <gmock/gmock.h>
#include <unistd.h>

#include <filesystem>
#include <string>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/write_file.h"
#include "core/cib_edit/assignments.h"
#include "core/cib_edit/attributes.h"
#include "core/cib_edit/clones.h"
#include "core/cib_edit/overrides.h"
#include "core/cib_edit/resources.h"
#include "core/client/cib_access.h"
#include "core/operations/drill_record.h"
#include "core/operations/reboot_steps.h"
#include "core/scheduler/read/reader.h"
#include "tests/unit/cib_edit/small_cluster.h"
#include "tests/unit/cli/typed.h"

namespace mainstay::cli {
namespace {

using testing::AllOf;
using testing::HasSubstr;

constexpr const char* kAlways =
    R"(<rule id="always"><date_expression id="since" operation="gt" start="2020-01-01"/></rule>)";

/// `pairs`: "NAME=VALUE NAME=VALUE".
std::string pairs_in(const char* tag, const std::string& id, const std::string& pairs,
                     const std::string& rule = "") {
  std::string xml =
      formatted(R"(<{} id="{}"{}>{})", tag, id, rule.empty() ? "" : R"( score="9")", rule);
  const Options values = *parse_options(cib_edit::args(pairs));
  for (const auto& [name, value] : values) {
    xml += formatted(R"(<nvpair id="{0}-{1}" name="{1}" value="{2}"/>)", id, name, value);
  }
  return xml + formatted("</{}>", tag);
}
std::string property_set(const std::string& id, const std::string& pairs,
                         const std::string& rule = "") {
  return pairs_in("cluster_property_set", id, pairs, rule);
}
std::string meta_set(const std::string& id, const std::string& pairs,
                     const std::string& rule = "") {
  return pairs_in("meta_attributes", id, pairs, rule);
}
std::string instance_set(const std::string& id, const std::string& pairs,
                         const std::string& rule = "") {
  return pairs_in("instance_attributes", id, pairs, rule);
}
std::string service(const std::string& id, const std::string& sets = "") {
  return formatted(
      R"(<primitive id="{}" class="ocf" provider="heartbeat" type="Dummy">{}</primitive>)", id,
      sets);
}
std::string around(const char* tag, const std::string& id, const std::string& content) {
  return formatted(R"(<{0} id="{1}">{2}</{0}>)", tag, id, content);
}

class EffectiveValues : public testing::Test {
 protected:
  struct Parts {
    std::string properties{};
    std::string node{};
    std::string transient{};
    std::string resources{};
    std::string others{};
  };

  void TearDown() override { std::filesystem::remove(path_); }

  void given(const Parts& parts) const {
    ASSERT_TRUE(write_file(
        path_,
        formatted(R"(<cib epoch="1" have-quorum="1"><configuration><crm_config>{}</crm_config>
      <nodes><node id="1" uname="node1">{}</node><node id="2" uname="node2"/></nodes><resources>{}</resources><constraints/>{}
      </configuration><status><node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">{}</transient_attributes></node_state></status></cib>)",
                  parts.properties, parts.node, parts.resources, parts.others, parts.transient)));
  }

  /// "ok" with the warnings, or the error.
  std::string outcome(const ChangeBuilder& build) const {
    const std::string before = text();
    const auto done = access_.change(build);
    EXPECT_TRUE(done || text() == before);
    return done ? "ok" + join(done->warnings, "") : done.error().context;
  }

  std::string run(const std::string& line) const {
    return outcome([&](const Snapshot& at) -> Result<CibChange> {
      const Strings words = cib_edit::args(line);
      if (line.starts_with("resource update")) {
        Strings rest(words.begin() + 2, words.end());
        rest.insert(rest.begin() + 1, "ocf:heartbeat:Dummy");
        return cib_edit::update_resource(at.cib, *cib_edit::parse_create(rest), std::nullopt);
      }
      const auto result = answer_to(at, words);
      return result ? Result<CibChange>(std::get<CibChange>(*result)) : result.error();
    });
  }

  std::string text() const { return access_.load()->cib.text(); }

  model::ClusterState state() const {
    const auto at = access_.load();
    return *scheduler::read_cluster_state(at->cib.root(), at->now);
  }

  model::Resource resource(const std::string& id) const {
    const model::ClusterState now = state();
    return now.resource(now.find_resource(id));
  }

  std::string path_ = testing::TempDir() + "effective_values_" + std::to_string(::getpid());
  CibAccess access_{"", path_};
};

TEST_F(EffectiveValues, OfAPropertyUnderEitherName) {
  given({.properties =
             property_set("cib-bootstrap-options", "fencing-enabled=false fence-reaction=panic")});
  EXPECT_EQ(run("property set stonith-enabled=true fencing-reaction=stop"), "ok");
  EXPECT_TRUE(state().options.fencing_enabled);
  EXPECT_FALSE(state().options.panics_when_fenced);
  EXPECT_THAT(run("property set stonith-enabled=true fencing-enabled=false"),
              HasSubstr("cannot set stonith-enabled=true for the cluster: fencing-enabled=false"));
  EXPECT_EQ(run("property set stonith-enabled= fencing-enabled=false"), "ok");
  EXPECT_FALSE(state().options.fencing_enabled);
  EXPECT_EQ(run("property unset stonith-enabled"), "ok");
  EXPECT_TRUE(state().options.fencing_enabled);
}

TEST_F(EffectiveValues, OfAPropertyInSeveralSets) {
  for (const char* second : {"other", "cib-bootstrap-options"}) {
    given({.properties = property_set("first", "batch-limit=1") +
                         property_set(second, "maintenance-mode=true stop-all-resources=true")});
    EXPECT_EQ(run("property set maintenance-mode=false"), "ok");
    EXPECT_EQ(run("property unset stop-all-resources"), "ok");
    EXPECT_FALSE(state().options.maintenance_mode);
    EXPECT_FALSE(state().options.stop_all_resources);
  }
}

TEST_F(EffectiveValues, OfAPropertyWithARule) {
  given({.properties = property_set("base", "maintenance-mode=false") +
                       property_set("window", "maintenance-mode=true", kAlways)});
  EXPECT_THAT(run("property set maintenance-mode=false"),
              HasSubstr("set 'window' of the cluster, whose rule applies now"));
  EXPECT_THAT(run("property unset maintenance-mode"),
              AllOf(HasSubstr("cannot unset"), HasSubstr("'window'")));
  given({.properties = property_set("window", "maintenance-mode=true", kAlways)});
  EXPECT_EQ(run("property set maintenance-mode=false"), "ok");
  EXPECT_FALSE(state().options.maintenance_mode);
  EXPECT_THAT(text(),
              HasSubstr(R"(id="window-maintenance-mode" name="maintenance-mode" value="true")"));
}

TEST_F(EffectiveValues, OfANodeWithTransientAttributes) {
  given({.transient = instance_set("status-1", "standby=off maintenance=on rack=1")});
  EXPECT_THAT(
      run("node standby node1"),
      AllOf(HasSubstr("the transient attribute standby=off"),
            HasSubstr("crm_attribute --node node1 --name standby --lifetime reboot --delete")));
  EXPECT_THAT(run("node standby --all"), HasSubstr("standby=off"));
  EXPECT_THAT(run("node unmaintenance node1"), HasSubstr("the transient attribute maintenance=on"));
  EXPECT_THAT(run("node attribute node1 rack=2"), HasSubstr("the transient attribute rack=1"));
  EXPECT_THAT(outcome([](const Snapshot& at) {
                return operations::begin_drill(at.cib, {operations::Fault::standby, "node1", ""});
              }),
              HasSubstr("standby=off"));
  EXPECT_THAT(
      outcome([](const Snapshot& at) {
        return operations::store_records(at.cib, {{"node1", operations::RebootStage::draining}});
      }),
      HasSubstr("standby=off"));
  EXPECT_EQ(run("node unstandby node1"), "ok");
  EXPECT_EQ(run("node maintenance node1"), "ok");
  // Pacemaker's tools address one lifetime.
  EXPECT_EQ(outcome([](const Snapshot& at) {
              return cib_edit::set_attributes(
                  at.cib, {cib_edit::AttributePlace::Section::nodes, "node1", ""},
                  {{"standby", "on"}});
            }),
            "ok");
}

TEST_F(EffectiveValues, OfANodeWithoutItsDaemon) {
  given({.transient = instance_set("status-1", "maintenance=true")});
  Snapshot at = *access_.load();
  const CibChange change = std::get<CibChange>(*answer_to(at, {"node", "unmaintenance", "node1"}));
  at.cluster.emplace();
  EXPECT_TRUE(cib_edit::check_assignments(at, at.cib, change.assigned));
  at.cluster->view.members.emplace_back().name = "node1";
  EXPECT_FALSE(cib_edit::check_assignments(at, at.cib, change.assigned));
}

TEST_F(EffectiveValues, OfANodeWithSeveralSets) {
  given({.node = instance_set("a", "rack=1") + instance_set("b", "standby=off maintenance=on") +
                 pairs_in("utilization", "c", "cpu=1") + pairs_in("utilization", "d", "cpu=2")});
  EXPECT_EQ(run("node standby node1"), "ok");
  EXPECT_EQ(run("node unmaintenance node1"), "ok");
  EXPECT_EQ(run("node utilization node1 cpu=8"), "ok");
  const model::NodeState node = state().nodes.at(0);
  EXPECT_TRUE(node.standby);
  EXPECT_FALSE(node.maintenance);
  EXPECT_EQ(node.utilization.at("cpu"), "8");
}

TEST_F(EffectiveValues, AreListedForANode) {
  given({.node = instance_set("a", "rack=1") + instance_set("b", "rack=2")});
  EXPECT_EQ(std::get<std::string>(*answer_to(*access_.load(), {"node", "attribute"})),
            "Node Attributes:\n node1: rack=2\n");
}

TEST_F(EffectiveValues, OfAResourceWithSeveralSets) {
  given({.resources = service("A", meta_set("a", "priority=1") +
                                       meta_set("b", "target-role=Started is-managed=false") +
                                       instance_set("c", "fake=1") + instance_set("d", "fake=2"))});
  EXPECT_EQ(run("resource disable A"), "ok");
  EXPECT_EQ(resource("A").target_role, model::Role::stopped);
  EXPECT_EQ(run("resource enable A"), "ok");
  EXPECT_EQ(run("resource manage A"), "ok");
  EXPECT_EQ(run("resource update A fake=3"), "ok");
  EXPECT_NE(resource("A").target_role, model::Role::stopped);
  EXPECT_TRUE(resource("A").managed);
  EXPECT_EQ(resource("A").parameters.common.at("fake"), "3");
}

TEST_F(EffectiveValues, OfAResourceWithRulesAndReferences) {
  given({.resources = service("A", meta_set("ruled", "target-role=Started", kAlways)) +
                      service("B", meta_set("shared", "target-role=Stopped")) +
                      service("C", R"(<meta_attributes id-ref="shared"/>)")});
  EXPECT_THAT(run("resource disable A"), HasSubstr("target-role=Started in the set 'ruled'"));
  EXPECT_THAT(outcome([](const Snapshot& at) {
                return cib_edit::pause_resources(at.cib, {"A"}, "restart");
              }),
              HasSubstr("'ruled'"));
  EXPECT_THAT(run("resource disable B"),
              AllOf(testing::StartsWith("ok"), HasSubstr("also applies to resource 'C'")));
  EXPECT_EQ(run("resource enable C"), "ok");
  EXPECT_EQ(resource("C").target_role, model::Role::started);
  EXPECT_EQ(resource("B").target_role, model::Role::stopped);
}

TEST_F(EffectiveValues, OfAParameterThatDependsOnTheNode) {
  const auto on = [](const char* operation) {
    return formatted(
        R"(<rule id="r"><expression id="e" attribute="#uname" operation="{}" value="node1"/></rule>)",
        operation);
  };
  given({.resources = service("A", instance_set("special", "password=secret", on("eq")))});
  EXPECT_THAT(
      run("resource update A password=other"),
      AllOf(testing::StartsWith("ok"), HasSubstr("on node1"), testing::Not(HasSubstr("secret"))));
  EXPECT_EQ(resource("A").parameters.on(0).at("password"), "secret");
  EXPECT_EQ(resource("A").parameters.on(1).at("password"), "other");
  given({.resources = service("A", instance_set("special", "fake=1", on("defined")))});
  EXPECT_THAT(run("resource update A fake=2"), HasSubstr("cannot set fake=2"));
}

TEST_F(EffectiveValues, OfAMemberAndItsParent) {
  given({.resources = around("group", "G",
                             meta_set("g", "target-role=Stopped") + service("A") +
                                 service("B", meta_set("b", "target-role=Stopped")))});
  EXPECT_THAT(run("resource enable A"),
              AllOf(HasSubstr("group 'G'"), HasSubstr("mainstay resource meta G target-role=")));
  EXPECT_THAT(run("resource enable G"),
              AllOf(testing::StartsWith("ok"), HasSubstr("resource 'B'")));
  EXPECT_EQ(run("resource meta B target-role=Started is-managed=true"), "ok");
  EXPECT_THAT(run("resource meta G target-role=Stopped"),
              AllOf(HasSubstr("cannot set"), HasSubstr("resource 'B'")));
  EXPECT_THAT(run("resource meta G is-managed=false"),
              AllOf(HasSubstr("cannot set"), HasSubstr("resource 'B'")));
  EXPECT_EQ(run("resource disable G"), "ok");
  EXPECT_EQ(resource("B").target_role, model::Role::stopped);
}

TEST_F(EffectiveValues, OfACloneUnderEitherName) {
  given({.resources = around("clone", "C",
                             meta_set("c", "promotable=true promoted-max=1") +
                                 service("A", meta_set("a", "resource-stickiness=5")))});
  EXPECT_EQ(run("resource meta C master-max=2"), "ok");
  EXPECT_EQ(resource("C").promoted_max, 2);
  EXPECT_THAT(run("resource meta C resource-stickiness=100"),
              AllOf(HasSubstr("cannot set"), HasSubstr("resource-stickiness=5")));
}

TEST_F(EffectiveValues, OfDefaults) {
  given({.resources = service("A"),
         .others = "<rsc_defaults>" + meta_set("a", "priority=1") +
                   meta_set("b", "resource-stickiness=5 is-managed=false") +
                   "</rsc_defaults><op_defaults>" + meta_set("c", "timeout=10s") +
                   meta_set("d", "timeout=20s", kAlways) + "</op_defaults>"});
  EXPECT_THAT(run("resource defaults update resource-stickiness=100"), testing::StartsWith("ok"));
  EXPECT_EQ(resource("A").stickiness, 100);
  EXPECT_THAT(run("resource defaults set update a meta resource-stickiness=7"),
              HasSubstr("set 'b' of rsc_defaults"));
  EXPECT_EQ(run("resource manage A"), "ok");
  EXPECT_TRUE(resource("A").managed);
  EXPECT_THAT(run("resource op defaults update timeout=90s"),
              AllOf(HasSubstr("cannot set"), HasSubstr("timeout=20s in the set 'd'"),
                    HasSubstr("op defaults set update d meta timeout=")));
}

TEST_F(EffectiveValues, OfAResourceThatIsDisabledByDefault) {
  given({.resources = around("group", "G", service("A")) +
                      around("group", "H", meta_set("h", "target-role=Stopped") + service("B")) +
                      service("C"),
         .others = "<rsc_defaults>" + meta_set("a", "target-role=Stopped") + "</rsc_defaults>"});
  EXPECT_EQ(run("resource enable G"), "ok");
  EXPECT_THAT(run("resource enable B"), HasSubstr("group 'H'"));
  EXPECT_EQ(resource("A").target_role, model::Role::started);
  EXPECT_EQ(resource("C").target_role, model::Role::stopped);
}

TEST_F(EffectiveValues, OfARepeatedName) {
  given({.properties =
             R"(<cluster_property_set id="s"><nvpair id="a" name="maintenance-mode" value="true"/>
    <nvpair id="b" name="maintenance-mode" value="true"/></cluster_property_set>)"});
  EXPECT_EQ(run("property unset maintenance-mode"), "ok");
  EXPECT_FALSE(state().options.maintenance_mode);
}

TEST_F(EffectiveValues, OfAPausedGroupWhoseMembersHaveRoles) {
  given({.resources = around("group", "G",
                             service("A", meta_set("a", "target-role=Started")) +
                                 service("B", meta_set("b", "target-role=Stopped")))});
  const auto read = access_.load();
  const auto before = cib_edit::pause_states_of(read->cib, cib_edit::find_resource(read->cib, "G"));
  const auto pause = [](const Snapshot& at) {
    return cib_edit::pause_resources(at.cib, {"G"}, "restart");
  };
  EXPECT_EQ(outcome(pause), "ok");
  EXPECT_EQ(resource("A").target_role, model::Role::stopped);
  EXPECT_EQ(outcome([&](const Snapshot& at) { return cib_edit::resume_resources(at.cib, before); }),
            "ok");
  EXPECT_EQ(resource("A").target_role, model::Role::started);
  // The remedy for an interrupted restart.
  EXPECT_EQ(outcome(pause), "ok");
  EXPECT_THAT(run("resource enable G"), testing::StartsWith("ok"));
  EXPECT_NE(resource("A").target_role, model::Role::stopped);
  EXPECT_EQ(resource("B").target_role, model::Role::stopped);
}

TEST_F(EffectiveValues, OfANewClone) {
  given({.resources = service("A", meta_set("a", "target-role=Started"))});
  const auto clone = [&](bool force) {
    return outcome([&](const Snapshot& at) {
      return cib_edit::with_overrides_accepted(
          cib_edit::clone_resource(at.cib,
                                   *cib_edit::parse_clone({"A", "target-role=Stopped"}, false)),
          force);
    });
  };
  EXPECT_THAT(clone(false), AllOf(HasSubstr("cannot set"), HasSubstr("resource 'A'")));
  EXPECT_THAT(clone(true), AllOf(testing::StartsWith("ok"), HasSubstr("resource 'A'")));
  const auto create = [&](const std::string& line, bool disabled) {
    return outcome([&](const Snapshot& at) {
      auto arguments = *cib_edit::parse_create(cib_edit::args(line));
      arguments.disabled = disabled;
      return cib_edit::create_resource(at.cib, arguments, {"ocf", "heartbeat", "Dummy"},
                                       std::nullopt);
    });
  };
  EXPECT_THAT(create("B Dummy meta target-role=Started clone target-role=Stopped", false),
              HasSubstr("cannot set"));
  EXPECT_EQ(create("B Dummy meta target-role=Started clone", true), "ok");
  EXPECT_EQ(resource("B:0").target_role, model::Role::stopped);
}

}  // namespace
}  // namespace mainstay::cli
