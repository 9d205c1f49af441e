// SPDX-License-Identifier: Apache-2.0
#include "core/cib/remote_rights.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/format.h"
#include "core/cib/access.h"

namespace mainstay::cib {
namespace {

const User kFar{.name = "far1", .privileged = false, .is_remote_node = true};

/// The node far1 runs the resource db.
Document with_remote_node(const std::string& acls = "") {
  return *Document::parse(
      formatted(R"(<cib admin_epoch="0" epoch="3" num_updates="0"><configuration><crm_config/>
    <nodes><node id="1" uname="node1"><instance_attributes id="n1"><nvpair id="s" name="standby" value="on"/></instance_attributes></node></nodes>
    <resources>
      <primitive id="far1" class="ocf" provider="pacemaker" type="remote"/>
      <primitive id="ipmi" class="stonith" type="fence_ipmilan"><instance_attributes id="i"><nvpair id="i1" name="password" value="of-bmc"/></instance_attributes></primitive>
      <primitive id="job" class="ocf" provider="heartbeat" type="anything"><instance_attributes id="j"><nvpair id="j1" name="cmdline_options" value="-p of-job"/></instance_attributes></primitive>
      <clone id="dbs"><primitive id="db" class="ocf" provider="heartbeat" type="mysql"><instance_attributes id="d"><nvpair id="d1" name="passwd" value="of-db"/></instance_attributes></primitive></clone>
    </resources><constraints/>{}</configuration><status>
      <node_state id="1" uname="node1"/>
      <node_state id="far1" uname="far1" remote_node="true"><lrm id="far1"><lrm_resources><lrm_resource id="db" class="ocf" type="mysql">
        <lrm_rsc_op id="db_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0"/>
      </lrm_resource></lrm_resources></lrm></node_state></status></cib>)",
                acls),
      "cluster");
}

Edit merged(const std::string& path, const std::string& xml) {
  return {.kind = Edit::Kind::merge, .path = "/cib/configuration" + path, .xml = xml};
}

std::string set_of(const char* tag, const std::string& name) {
  return formatted("<{0} id='new'><nvpair id='pair' name='{1}' value='1'/></{0}>", tag, name);
}

Edit own_entry(const std::string& attribute) {
  return merged("/nodes", "<node id='far1' uname='far1' type='remote'>" +
                              set_of("instance_attributes", attribute) + "</node>");
}

const Edit kNewResource = merged("/resources", "<primitive id='x' class='lsb' type='x'/>");

TEST(RemoteRights, HideTheSecretsOfOtherResources) {
  EXPECT_THAT(readable_text(with_remote_node(), kFar),
              testing::AllOf(testing::HasSubstr("of-db"), testing::HasSubstr("fence_ipmilan"),
                             testing::Not(testing::HasSubstr("of-bmc")),
                             testing::Not(testing::HasSubstr("of-job"))));
}

TEST(RemoteRights, CoverTheWritesOfAgents) {
  const Document cib = with_remote_node();
  for (const Edit& edit :
       {merged("/crm_config", set_of("cluster_property_set", "db_REPL_INFO")),
        merged("/nodes/node", set_of("instance_attributes", "pgsql-data-status")),
        merged("/resources/clone/primitive", set_of("utilization", "cpu")),
        own_entry("pgsql-data-status")}) {
    EXPECT_TRUE(may_apply(cib, {edit}, kFar)) << edit.xml;
  }
  EXPECT_TRUE(may_set_attribute(cib, "node1", "master-db", kFar));
  EXPECT_TRUE(may_set_attribute(cib, "node1", "db-status", kFar));
}

TEST(RemoteRights, CoverNoControlOfTheCluster) {
  const Document cib = with_remote_node();
  for (const Edit& edit :
       {kNewResource, merged("/crm_config", set_of("cluster_property_set", "enable-acl")),
        merged("/crm_config", set_of("cluster_property_set", "stonith_enabled")),
        merged("/nodes/node", set_of("instance_attributes", "maintenance")),
        merged("/resources/clone/primitive", set_of("instance_attributes", "binary")),
        merged("/resources/primitive[@id='job']", set_of("utilization", "cpu")),
        merged("", "<acls><acl_role id='all'/></acls>"), own_entry("standby"),
        Edit{.kind = Edit::Kind::remove, .path = "/cib/configuration/nodes/node"},
        Edit{.kind = Edit::Kind::remove, .path = "/cib/configuration//nvpair[@id='s']"},
        Edit{.kind = Edit::Kind::remove_all, .path = "/cib//nvpair[@value='a guess']"}}) {
    const Status allowed = may_apply(cib, {edit}, kFar);
    EXPECT_TRUE(!allowed && allowed.error().code == Errc::permission_denied)
        << edit.path << edit.xml;
  }
  for (const char* name : {"terminate", "standby", "#health-disk", "master-job", "fail-count-db"}) {
    EXPECT_FALSE(may_set_attribute(cib, "node1", name, kFar)) << name;
  }
  EXPECT_FALSE(may_fence(cib, "node1", kFar));
}

TEST(RemoteRights, CoverOtherNodesOnlyWithAnInstanceOfAClone) {
  Document cib = with_remote_node();
  ASSERT_TRUE(
      cib.apply({{.kind = Edit::Kind::remove, .path = "/cib/configuration/resources/clone"}}, {},
                WallTime{}));
  EXPECT_FALSE(
      may_apply(cib, {merged("/nodes/node", set_of("instance_attributes", "site"))}, kFar));
  EXPECT_FALSE(may_set_attribute(cib, "node1", "site", kFar));
  EXPECT_TRUE(may_apply(cib, {own_entry("site")}, kFar));
}

TEST(RemoteRights, GrowWithARole) {
  const Document cib = with_remote_node(R"(<acls>
    <acl_role id="r"><acl_permission id="p" kind="write" xpath="//resources"/></acl_role>
    <acl_target id="t" name="far1"><role id="r"/></acl_target></acls>)");
  EXPECT_TRUE(may_apply(cib, {kNewResource}, kFar));
  EXPECT_TRUE(may_apply(cib, {own_entry("pgsql-data-status")}, kFar));
  EXPECT_THAT(readable_text(cib, kFar), testing::HasSubstr("of-bmc"));
  EXPECT_FALSE(may_fence(cib, "node1", kFar));
}

}  // namespace
}  // namespace mainstay::cib
