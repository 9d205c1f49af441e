// SPDX-License-Identifier: Apache-2.0
#include "core/cib/access.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::cib {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

/// `selector` is xpath, reference or object-type.
test::Element permission(const std::string& kind, const std::string& selector,
                         const std::string& value) {
  static int number = 0;
  return test::Element("acl_permission",
                       {{"id", "p" + std::to_string(++number)}, {"kind", kind}, {selector, value}});
}

const test::Element kReadAll = permission("read", "xpath", "/cib");

/// VIP with a password, two options of the cluster, and `permissions` for the user alice.
Document cluster(const test::Elements& permissions) {
  using test::Element;
  const Element role("role", {{"id", "role"}});
  const Element acls("acls", {},
                     {Element("acl_role", {{"id", "role"}}, permissions),
                      Element("acl_target", {{"id", "alice"}}, {role}),
                      Element("acl_group", {{"id", "ops-group"}, {"name", "ops"}}, {role})});
  const test::Cib cib{
      .epoch = 3,
      .properties = {{"enable-acl", "true", "acl"}, {"maintenance-mode", "false", "mode"}},
      .property_set_id = "options",
      .resources =
          {test::primitive("VIP", "ocf:heartbeat:IPaddr2").params({{"key", "secret"}}, "VIP-ia"),
           test::primitive("Web", "systemd:apache2")},
      .sections = {acls}};
  return cib.document();
}

const User kAlice{.name = "alice", .groups = {"haclient"}, .privileged = false};

Edit edit(Edit::Kind kind, const std::string& path, const std::string& xml = {}) {
  return {.kind = kind, .path = path, .xml = xml, .attributes = {}, .before = {}};
}

Edit set(const std::string& id, const std::string& name, const std::string& value) {
  return {.kind = Edit::Kind::set_attributes,
          .path = "/cib/configuration//nvpair[@id='" + id + "']",
          .xml = {},
          .attributes = {{name, value}},
          .before = {}};
}

Edit target_role(const std::string& resource) {
  return edit(Edit::Kind::merge, "/cib/configuration/resources/primitive[@id='" + resource + "']",
              test::nvset("meta_attributes", resource + "-meta",
                          {{"target-role", "Stopped", resource + "-role"}})
                  .xml());
}

const test::Elements kOperator = {
    kReadAll, permission("write", "xpath", "//crm_config//nvpair[@name='maintenance-mode']"),
    permission("write", "xpath", "//resources//meta_attributes/nvpair[@name='target-role']"),
    permission("write", "object-type", "rsc_location")};

TEST(Access, IsRestrictedByListsThatAreEnabled) {
  const Document cib = cluster({});
  EXPECT_TRUE(is_restricted(cib, kAlice));
  EXPECT_FALSE(is_restricted(cib, User{}));
  EXPECT_FALSE(is_restricted(Document(), kAlice));
}

TEST(Access, IsDeniedUnlessGranted) {
  const Document cib = cluster({});
  EXPECT_EQ(readable_text(cib, kAlice), "<cib/>");
  const Status done = may_apply(cib, {set("mode", "value", "true")}, kAlice);
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().code, Errc::permission_denied);
  EXPECT_THAT(done.error().context, AllOf(HasSubstr("alice"), Not(HasSubstr("mode"))));
}

TEST(Access, OfAnOperatorIsToWhatHeMayChange) {
  const Document cib = cluster(kOperator);
  EXPECT_TRUE(may_apply(cib, {set("mode", "value", "true")}, kAlice));
  EXPECT_TRUE(may_apply(cib, {target_role("VIP")}, kAlice));
  EXPECT_TRUE(may_apply(cib,
                        {edit(Edit::Kind::create, "/cib/configuration/constraints",
                              "<rsc_location id='l' rsc='VIP' node='node1' score='5'/>")},
                        kAlice));

  EXPECT_THAT(may_apply(cib, {set("acl", "value", "false")}, kAlice).error().context,
              HasSubstr("nvpair 'acl'"));
  EXPECT_FALSE(may_apply(cib, {set("VIP-key", "value", "x")}, kAlice));
  EXPECT_FALSE(may_apply(
      cib, {edit(Edit::Kind::remove, "/cib/configuration//primitive[@id='Web']")}, kAlice));
  EXPECT_FALSE(may_apply(cib,
                         {edit(Edit::Kind::create, "/cib/configuration/resources",
                               "<primitive id='Evil' class='lsb' type='/tmp/x'/>")},
                         kAlice));
}

TEST(Access, IsJudgedByWhatComesOutOfAChange) {
  const Document cib = cluster(kOperator);
  // He may change the option, but not make another one of it.
  EXPECT_FALSE(may_apply(cib, {set("mode", "name", "stonith-enabled")}, kAlice));
  // Nor give himself a role, which is an element with an id alone.
  EXPECT_FALSE(may_apply(cib,
                         {edit(Edit::Kind::create, "/cib/configuration/acls",
                               "<acl_target id='bob'><role id='role'/></acl_target>")},
                         kAlice));
  const Edit remove = edit(Edit::Kind::remove, "/cib/configuration//primitive[@id='Web']");
  Edit again = edit(Edit::Kind::create, "/cib/configuration/resources",
                    "<primitive id='Web' class='systemd' type='apache2'/>");
  EXPECT_TRUE(may_apply(cib, {remove, again}, kAlice)) << "nothing is different";
  again.before = "VIP";
  EXPECT_FALSE(may_apply(cib, {remove, again}, kAlice)) << "another order";
}

TEST(Access, ToAnOptionIsToTheSetThatGoesWithIt) {
  Document cib = cluster(kOperator);
  ASSERT_TRUE(cib.apply({target_role("VIP")}, {}, {}));
  EXPECT_TRUE(may_apply(
      cib, {edit(Edit::Kind::remove, "/cib/configuration//meta_attributes[@id='VIP-meta']")},
      kAlice));
}

TEST(Access, ToNothingHidesWhatIsThere) {
  const Change taken{edit(Edit::Kind::create, "/cib/configuration/resources",
                          "<primitive id='VIP' class='systemd' type='x'/>")};
  EXPECT_THAT(may_apply(cluster({kReadAll}), taken, kAlice).error().context,
              HasSubstr("do not allow alice to change anything"));
  EXPECT_THAT(may_apply(cluster(kOperator), taken, kAlice).error().context,
              HasSubstr("already used"));
  EXPECT_TRUE(may_apply(cluster({}), {}, kAlice)) << "a question whether this node has joined";
}

TEST(Access, ToWhatIsNearerCountsMore) {
  const Document cib = cluster({kReadAll, permission("deny", "xpath", "//instance_attributes"),
                                permission("deny", "object-type", "acls"),
                                permission("read", "reference", "VIP-ia")});
  const std::string seen = readable_text(cib, kAlice);
  EXPECT_THAT(seen, AllOf(HasSubstr("IPaddr2"), HasSubstr("maintenance-mode"),
                          Not(HasSubstr("secret")), Not(HasSubstr("acl_role"))));

  const Document other =
      cluster({permission("deny", "xpath", "/cib"), permission("read", "reference", "Web")});
  EXPECT_THAT(readable_text(other, kAlice),
              AllOf(HasSubstr("apache2"), Not(HasSubstr("VIP")), Not(HasSubstr("epoch"))));
}

TEST(Access, ToReadAPasswordIsTheRightToChangeIt) {
  const auto seen_with = [](const test::Elements& permissions) {
    Document cib = cluster(permissions);
    EXPECT_TRUE(cib.apply({set("VIP-key", "name", "passwd")}, {}, {}));
    return readable_text(cib, kAlice);
  };
  EXPECT_THAT(seen_with({kReadAll}), AllOf(HasSubstr("passwd"), Not(HasSubstr("secret"))));
  EXPECT_THAT(seen_with({kReadAll, permission("write", "reference", "VIP")}), HasSubstr("secret"));
}

TEST(Access, OfAGroupIsThatOfItsMembers) {
  const Document cib = cluster({kReadAll});
  EXPECT_THAT(readable_text(cib, {.name = "bob", .groups = {"ops"}, .privileged = false}),
              HasSubstr("IPaddr2"));
  EXPECT_EQ(readable_text(cib, {.name = "ops", .groups = {}, .privileged = false}), "<cib/>");
}

TEST(Access, IsNotGivenByWhatCannotBeUnderstood) {
  EXPECT_EQ(readable_text(cluster({permission("read", "xpath", "//[")}), kAlice), "<cib/>");
  EXPECT_EQ(readable_text(cluster({kReadAll, permission("deny", "xpath", "//[")}), kAlice),
            "<cib/>");
}

TEST(Access, ToANodeIsToSwitchItOff) {
  const auto with = [](const test::Elements& permissions) {
    Document cib = cluster(permissions);
    EXPECT_TRUE(cib.apply(
        {edit(Edit::Kind::create, "/cib/status", "<node_state id='1' uname='node1'/>")}, {}, {}));
    return cib;
  };
  EXPECT_FALSE(may_fence(with(kOperator), "node1", kAlice));
  EXPECT_FALSE(may_set_attribute(with(kOperator), "node1", "standby", kAlice));
  const Document cib = with({kReadAll, permission("write", "xpath", "/cib/status")});
  EXPECT_TRUE(may_fence(cib, "node1", kAlice));
  EXPECT_TRUE(may_set_attribute(cib, "node1", "standby", kAlice));
}

TEST(Access, OfAWholeConfigurationIsToAllThatIsDifferent) {
  const Document cib = cluster(kOperator);
  Document other = cib;
  ASSERT_TRUE(other.apply({set("mode", "value", "true")}, {}, {}));
  EXPECT_TRUE(may_replace(cib, other.text(), kAlice));
  ASSERT_TRUE(other.apply({set("VIP-key", "value", "x")}, {}, {}));
  EXPECT_FALSE(may_replace(cib, other.text(), kAlice));
}

TEST(Access, ToForgetFailuresNeedsNoPermission) {
  Document cib = cluster({kReadAll});
  ASSERT_TRUE(cib.apply(
      {edit(Edit::Kind::create, "/cib/status",
            "<node_state id='1' uname='node1'><transient_attributes id='1'><instance_attributes "
            "id='status-1'><nvpair id='f' name='fail-count-VIP#monitor_10000' value='1'/>"
            "<nvpair id='s' name='shutdown' value='1'/></instance_attributes>"
            "</transient_attributes></node_state>")},
      {}, {}));
  const auto remove = [&](const std::string& id) {
    return may_apply(cib, {edit(Edit::Kind::remove, "/cib/status//nvpair[@id='" + id + "']")},
                     kAlice);
  };
  EXPECT_TRUE(remove("f"));
  EXPECT_FALSE(remove("s"));
}

TEST(Access, ShowsTheVersionToEveryUserWhoMayWrite) {
  const Document cib = cluster({permission("write", "reference", "Web")});
  const auto seen = Document::parse(readable_text(cib, kAlice), "seen");
  ASSERT_TRUE(seen);
  EXPECT_NE(seen->attribute("epoch"), "");
  EXPECT_EQ(seen->version(), cib.version());
}

}  // namespace
}  // namespace mainstay::cib
