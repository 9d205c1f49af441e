// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/access.h"
#include "core/cib/history.h"
#include "core/config_yaml/target_roles.h"
#include "tests/unit/config_yaml/propose_text.h"

namespace mainstay::config_yaml {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kCluster = R"(<cib epoch="1"><configuration>
<crm_config>
  <cluster_property_set id="mysql_replication"><nvpair id="repl" name="db_REPL_INFO" value="node1"/></cluster_property_set>
  <cluster_property_set id="cib-bootstrap-options"><nvpair id="mode" name="maintenance-mode" value="true"/>
    <nvpair id="acl" name="enable-acl" value="true"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"><instance_attributes id="nodes-1"><nvpair id="standby" name="standby" value="on"/>
  <nvpair id="drill" name="mainstay-drill" value="x"/><nvpair id="rack" name="rack" value="1"/></instance_attributes></node></nodes>
<resources><!-- a comment -->
  <primitive id="A" class="lsb" type="a" future="1">
    <instance_attributes id="set"><nvpair id="pw" name="password" value="hunter"/></instance_attributes>
    <meta_attributes id="meta"><nvpair id="role" name="target-role" value="Stopped"/><nvpair id="managed" name="is-managed" value="false"/></meta_attributes>
    <operations><op id="op" name="monitor" interval="60s" enabled="false"/></operations></primitive>
  <group id="G"><primitive id="B" class="lsb" type="b"/><primitive id="C" class="lsb" type="c"/></group></resources>
<constraints><rsc_location id="cli-ban-A-on-node1" rsc="A" node="node1" score="-INFINITY"/>
  <rsc_location id="drbd-fence-by-handler-r0-A" rsc="A" node="node1" score="-INFINITY"/>
  <rsc_location id="mine" rsc="A" node="node1" score="5"/></constraints>
<rsc_defaults><meta_attributes id="build-resource-defaults" score="-INFINITY"><nvpair id="sticky" name="resource-stickiness" value="1"/></meta_attributes></rsc_defaults>
<acls><acl_role id="r"><acl_permission id="p1" kind="write" xpath="/cib"/><acl_permission id="p2" kind="deny" reference="C"/></acl_role>
  <acl_target id="alice"><role id="r"/></acl_target><acl_user id="legacy"/></acls>
</configuration></cib>)";

class Proposals : public testing::Test {
 protected:
  /// Returns the differences or the error. A second run must find nothing to do.
  std::string apply(const std::string& sections) {
    const std::string text = sections + "\nformat: 1";
    const auto proposal = propose_text(cib, text, {});
    if (!proposal) {
      return proposal.error().context;
    }
    EXPECT_TRUE(cib.apply(proposal->change.edits, {}, {}));
    EXPECT_TRUE(propose_text(cib, text, {})->change.edits.empty()) << text;
    return difference_text(proposal->differences) + join(proposal->change.warnings, "\n");
  }

  std::string at(const std::string& xpath) const {
    return pugi::xpath_query(xpath.c_str()).evaluate_string(cib.root());
  }
  bool exists(const std::string& id) const { return at("//*[@id='" + id + "']/@id") == id; }

  cib::Document cib = *cib::Document::parse(kCluster, "cluster");
};

TEST_F(Proposals, FailIfStateOutsideTheFileOverridesAValue) {
  cib::set_transient_attribute(cib, "node1", "rack", "1");
  EXPECT_THAT(apply("nodes: {node1: {attributes: {rack: 2}}}"),
              HasSubstr("f:1: cannot set rack=2 for node 'node1': the transient attribute rack=1"));
  EXPECT_EQ(at("//*[@id='rack']/@value"), "1");
  cib::set_transient_attribute(cib, "node1", "standby", "off");
  EXPECT_THAT(apply("nodes: {node1: {attributes: {standby: 'on'}}}"),
              testing::AllOf(HasSubstr("matches the file"),
                             HasSubstr("the transient attribute standby=off")));
  const std::string member =
      "resources: {G: {group: {A: {agent: 'lsb:a'}}, meta: {is-managed: true}}}";
  EXPECT_THAT(apply(member),
              HasSubstr("is-managed=false in the set 'meta' of resource 'A' overrides it"));
}

TEST_F(Proposals, ReportAValueThatTheFileItselfOverrides) {
  EXPECT_THAT(apply("properties: {stonith-enabled: true, fencing-enabled: true}"),
              Not(HasSubstr("overrides")));
  EXPECT_THAT(apply("properties: {stonith-enabled: false, fencing-enabled: true}"),
              HasSubstr("cannot set stonith-enabled=false for the cluster: fencing-enabled=true"));
}

TEST_F(Proposals, FailIfAMemberOverridesANewValueOfItsGroup) {
  const std::string group =
      "resources: {G: {group: {A: {agent: 'lsb:a', meta: {migration-threshold: 2}}, C: {agent: "
      "'lsb:c', meta: {migration-threshold: 2}}}";
  EXPECT_THAT(apply(group + "}}"), Not(HasSubstr("overrides")));
  EXPECT_THAT(apply(group + ", meta: {migration-threshold: 5}}}"),
              HasSubstr("cannot set migration-threshold=5 for group 'G'"));
}

TEST_F(Proposals, CreateAndDeleteTheEntryOfAGuestNode) {
  EXPECT_THAT(apply("resources: {A: {agent: lsb:a, meta: {remote-node: vm}}}\nnodes: {vm: "
                    "{attributes: {rack: 2}}}\nmissing-sections: delete"),
              Not(HasSubstr("does not exist")));
  EXPECT_EQ(at("//node[@id='vm'][@type='remote']//nvpair/@value"), "2");
  apply("resources: {A: {agent: lsb:a}}");
  EXPECT_FALSE(exists("vm"));
}

TEST_F(Proposals, KeepRunTimeStateAndUnknownParts) {
  const Export before = export_configuration(cib, View::configuration);
  EXPECT_THAT(before.warnings,
              testing::ElementsAre(HasSubstr("'future'"), HasSubstr("acl_user 'legacy'")));
  EXPECT_THAT(yaml_text(before),
              Not(testing::ContainsRegex(
                  "standby|REPL|target-role|cli-ban|drbd|drill|stick|enabled|hunter")));
  apply(
      "resources: {A: {agent: lsb:a}}\nresource-defaults: {resource-stickiness: "
      "9}\nmissing-sections: delete");
  for (const char* id : {"repl", "mode", "standby", "drill", "rack", "role", "managed",
                         "cli-ban-A-on-node1", "drbd-fence-by-handler-r0-A", "legacy"}) {
    EXPECT_TRUE(exists(id)) << id;
  }
  for (const char* id : {"acl", "pw", "G", "mine", "alice"}) {
    EXPECT_FALSE(exists(id)) << id;
  }
  EXPECT_EQ(at("concat(//op/@enabled, //@future, //comment(), //*[@id='sticky']/@value)"),
            "false1 a comment 1");
}

TEST_F(Proposals, ChangeRunTimeStateThatTheFileSets) {
  EXPECT_EQ(apply("nodes: {node1: {attributes: {standby: off, rack: {absent: true}}}}"),
            "Configuration: 0 to add, 1 to change, 1 to remove.\n"
            "  - nodes/node1/attributes/rack: 1\n"
            "  ~ nodes/node1/attributes/standby: \"on\" -> \"off\"\n");
  EXPECT_TRUE(exists("G"));
  apply("resources: {A: {agent: lsb:a, meta: {target-role: Started}}}");
  EXPECT_EQ(at("//*[@id='role']/@value"), "Started");
}

TEST_F(Proposals, KeepIdsAndStateOfChangedAndMovedElements) {
  const std::string text = apply(R"(
resources:
  G:
    group:
      C: {agent: lsb:c}
      A: {agent: lsb:a, parameters: {password: {secret: keep}}, operations: {monitor: {interval: 5s}}}
      B: {agent: lsb:b}
constraints: [{location: A, node: node1, score: 7}])");
  EXPECT_THAT(text, HasSubstr("~ resources/G/group (order): [B, C] -> [C, A, B]"));
  EXPECT_THAT(text, HasSubstr("~ resources/G/group/A (parent): resources -> G"));
  EXPECT_THAT(text, HasSubstr("~ constraints/mine/score: 5 -> 7"));
  EXPECT_EQ(at("//group/primitive[2]//op[@id='op']/@interval"), "5s");
  EXPECT_EQ(at("concat(//*[@id='pw']/@value, //*[@id='role']/@value)"), "hunterStopped");
}

TEST_F(Proposals, DeleteBansWithTheirResource) {
  EXPECT_THAT(apply("resources: {B: {agent: lsb:b}}"),
              HasSubstr("deletes resource 'A', but rsc_location 'mine'"));
  apply("resources: {B: {agent: lsb:b}}\nconstraints: []");
  EXPECT_EQ(at("count(//rsc_location)"), "0");
}

TEST_F(Proposals, MaskSecrets) {
  const std::string text = apply(
      "resources: {A: {agent: lsb:a, parameters: {password: {env: hunter2}}}}\n"
      "alerts: {hook: {path: /x, recipients: {to: 'https://example.org/hunter3'}}}");
  EXPECT_THAT(text, HasSubstr("~ resources/A/parameters/password"));
  EXPECT_THAT(text, HasSubstr("f:2: the file contains a secret"));
  EXPECT_EQ(at("//*[@id='pw']/@value"), "hunter2");
  EXPECT_THAT(text + exported(cib), Not(HasSubstr("hunter")));
  EXPECT_THAT(apply("properties: {batch-limit: {env: hunter}}"),
              testing::AllOf(HasSubstr("does not mark"), Not(HasSubstr("hunter"))));
}

TEST_F(Proposals, HideWhatIsNotKnownToBeHarmless) {
  const std::string text = apply(
      "resources: {A: {agent: lsb:a, parameters: {state: 'run --password hunter'}}, "
      "N: {agent: lsb:n, parameters: {state: /run/5432}}}");
  EXPECT_THAT(text + exported(cib), testing::AllOf(Not(HasSubstr("hunter")), HasSubstr("5432")));
  EXPECT_THAT(yaml_text(export_configuration(cib, View::configuration, "", true)),
              HasSubstr("run --password"));
}

TEST_F(Proposals, MonitorByDefaultOrWarn) {
  EXPECT_THAT(apply("resources: {A: {agent: lsb:a, exact-operations: {}}, N: {agent: lsb:n}}"),
              HasSubstr("'A' has no recurring monitor"));
  EXPECT_TRUE(exists("N-monitor-interval-60s"));
}

TEST_F(Proposals, UseTheDefaultsOfPcs) {
  apply(
      "constraints: [{order: A, action: promote, then: G}, {colocation: A, with: G}, {location: G, "
      "score: -5, rule: a eq 1}]");
  EXPECT_EQ(at("concat(//@then-action, //rsc_colocation/@score, //rule/@score)"),
            "startINFINITY-5");
  apply(
      "constraints: [{order: A, action: promote, then: G, then-action: promote}, {colocation: A, "
      "with: G, score: 0}, {location: G, rule: a eq 1 or b eq 2}]");
  EXPECT_EQ(at("concat(//@then-action, //rsc_colocation/@score, //@boolean-op)"), "promote0or");
}

TEST_F(Proposals, NameTheLineAndTheNearestName) {
  for (const auto& [text, message] : std::vector<std::pair<std::string, std::string>>{
           {"resource: {}", "Did you mean 'resources'?"},
           {"resources: {A: {agnet: lsb:a}}", "Did you mean 'agent'?"},
           {"resources: {A: {agent: lsb:a, parameters: {stat: 1}}}", "Did you mean 'state'?"},
           {"resources: {A: {agent: lsb:a, parameters: {state: [1, 2]}}}", "exactly one value"},
           {"resources: {A: {agent: lsb:a, parameters: {state: []}}}", "list is empty"},
           {"resources: {A: {agent: lsb:a, operations: {monitr: {}}}}", "Did you mean 'monitor'?"},
           {"resources: {A: {agent: lsb:a, operations: {stop: {timeout: soon}}}}",
            "timeout='soon'"},
           {"resources: {A: {agent: lsb:a}, G: {group: {A: {agent: lsb:a}}}}", "already used"},
           {"resources: {N: {agent: lsb:a, parameters: {password: {secret: keep}}}}",
            "requires a current value"},
           {"properties: {stonith-enabld: false}", "Did you mean 'stonith-enabled'?"},
           {"nodes: {node11: {}}", "Did you mean 'node1'?"},
           {"constraints: [{order: AA, then: G}]", "Did you mean 'A'?"},
           {"constraints: [{colocation: A, with: G, role: Promotd}]", "Did you mean 'Promoted'?"},
           {"constraints: [{location: A, rule: a equals 1}]", "not a valid rule"}}) {
    EXPECT_THAT(apply("\n" + text),
                testing::AllOf(testing::StartsWith("f:2: "), HasSubstr(message)));
  }
}

TEST_F(Proposals, RefuseEveryTruncatedExport) {
  const std::string text = exported(cib);
  for (std::size_t size = 0; size <= text.rfind("1  # Keep"); ++size) {
    EXPECT_FALSE(propose_text(cib, text.substr(0, size))) << size;
  }
  EXPECT_THAT(apply("missing-sections: delete"), HasSubstr("deletes all resources"));
}

TEST_F(Proposals, KeepWhatAclsHide) {
  const cib::User alice{.name = "alice", .privileged = false};
  const cib::Document visible = *cib::Document::parse(cib::readable_text(cib, alice), "visible");
  const auto edits_for = [&](const std::string& resources) {
    return propose_text(visible, "resources: {" + resources + "}\nformat: 1",
                        {.may_be_partial = true})
        ->change.edits;
  };
  EXPECT_FALSE(cib::may_apply(cib, edits_for("A: {agent: lsb:a}"), alice));
  EXPECT_FALSE(
      cib::may_apply(cib, edits_for("G: {group: {B: {agent: lsb:b}}}, A: {agent: lsb:a}"), alice));
  std::string many = "A: {agent: lsb:a}, G: {group: {D: {agent: lsb:d}}}";
  for (int i = 0; i < 50; ++i) {
    many += formatted(", N{}: {{agent: lsb:n}}", i);
  }
  ASSERT_TRUE(cib::may_apply(cib, edits_for(many), alice));
  ASSERT_TRUE(cib.apply(edits_for(many), {}, {}));
  EXPECT_TRUE(exists("C") && exists("N49") && !exists("B"));
}

TEST_F(Proposals, RestoreTargetRoles) {
  const std::string before = exported(cib, View::with_state);
  const RoleChange change = pause_primitives(cib, {"A", "B"}, "apply", false);
  ASSERT_TRUE(cib.apply(change.edits, {}, {}));
  EXPECT_EQ(at("concat(//*[@id='role']/@value, //*[@id='B']//*[@name='target-role']/@value)"),
            "Stoppedstopped");
  ASSERT_TRUE(cib.apply(resume_primitives(cib, change.previous, false), {}, {}));
  EXPECT_EQ(exported(cib, View::with_state), before);
}

TEST_F(Proposals, KeepATargetRoleThatWasSetDuringAPause) {
  const RoleChange change = pause_primitives(cib, {"B"}, "apply", false);
  ASSERT_TRUE(cib.apply(change.edits, {}, {}));
  cib.mutable_root().select_node("//*[@id='B']//*[@name='target-role']").node().attribute("value") =
      "Stopped";
  ASSERT_TRUE(cib.apply(resume_primitives(cib, change.previous, false), {}, {}));
  EXPECT_EQ(at("concat(//*[@id='B']//@value, count(//*[@id='B']//nvpair))"), "Stopped1");
}

TEST_F(Proposals, NameTheRunTimeStateThatMembersLose) {
  const auto lost_with = [this](const char* resources) {
    return propose_text(cib,
                        formatted("resources: {{A: {{agent: lsb:a}}, {}}}\nformat: 1", resources))
        ->lost_state;
  };
  apply(
      "resources: {A: {agent: lsb:a}, G: {meta: {maintenance: true}, group: {B: {agent: lsb:b}, C: "
      "{agent: lsb:c}}}}");
  ASSERT_EQ(at("string(//*[@id='G']/meta_attributes//@name)"), "maintenance");
  EXPECT_EQ(lost_with("H: {group: {B: {agent: lsb:b}, C: {agent: lsb:c}}}"),
            Strings{"run-time state is lost: maintenance=true of G no longer applies to B, C"});
  EXPECT_EQ(lost_with("G: {group: {B: {agent: lsb:b}}}, C: {agent: lsb:c}").size(), 1U);
  EXPECT_EQ(
      lost_with("H: {meta: {maintenance: true}, group: {B: {agent: lsb:b}, C: {agent: lsb:c}}}"),
      Strings{});
  EXPECT_EQ(
      lost_with("G: {meta: {maintenance: false}, group: {B: {agent: lsb:b}, C: {agent: lsb:c}}}"),
      Strings{});
}

TEST_F(Proposals, APartialExportDeletesNothingForAnotherUser) {
  const auto readable = cib::Document::parse(
      cib::readable_text(cib, {.name = "alice", .privileged = false}), "readable");
  const std::string text = yaml_text(export_configuration(*readable, View::configuration, "alice"));
  EXPECT_THAT(text, HasSubstr("partial-for: alice"));
  const auto by_root = propose_text(cib, text);
  ASSERT_FALSE(by_root);
  EXPECT_THAT(by_root.error().context, HasSubstr("cannot delete 'resources/G/group/C'"));
  EXPECT_TRUE(propose_text(*readable, text, {.may_be_partial = true, .restricted_user = "alice"}));
}

}  // namespace
}  // namespace mainstay::config_yaml
