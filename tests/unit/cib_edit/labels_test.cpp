// SPDX-License-Identifier: Apache-2.0
// Tags, ACLs and alerts.
#include <gmock/gmock.h>

#include "core/cib_edit/acls.h"
#include "core/cib_edit/alerts.h"
#include "core/cib_edit/resources.h"
#include "core/cib_edit/tags.h"
#include "core/report/config/section_text.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cib_edit {
namespace {

using testing::HasSubstr;
using testing::Not;

cib::Document three_services() {
  auto cib = two_nodes();
  for (const char* name : {"A", "B", "C"}) {
    must_apply(cib, create(cib, std::string(name) + " systemd:" + name, false));
  }
  return cib;
}

TEST(Tags, StandForTheirResources) {
  auto cib = three_services();
  must_apply(cib, create_tag(cib, args("day A B")));
  EXPECT_EQ(*report::tag_text(cib, {}), "day\n  A\n  B\n");
  must_apply(cib, update_tag(cib, args("day add C remove B"), "A", ""));
  EXPECT_EQ(*report::tag_text(cib, {"day"}), "day\n  C\n  A\n");
  must_apply(cib, disable_resources(cib, {"day"}));
  EXPECT_THAT(part(cib, "resources"), HasSubstr("id=\"A-meta_attributes-target-role\""));
  EXPECT_THAT(part(cib, "resources"), HasSubstr("id=\"C-meta_attributes-target-role\""));
  EXPECT_FALSE(create_tag(cib, args("night Nope")));
  EXPECT_THAT(update_tag(cib, args("day remove A C"), "", "").error().context,
              HasSubstr("mainstay tag delete day"));
}

TEST(Tags, LoseADeletedResource) {
  auto cib = three_services();
  must_apply(cib, create_tag(cib, args("day A B")));
  must_apply(cib, delete_resources(cib, {"A"}));
  EXPECT_THAT(cib.compact_text(), HasSubstr(R"(<tag id="day"><obj_ref id="B"/></tag>)"));
  must_apply(cib, delete_resources(cib, {"B"}));
  EXPECT_THAT(cib.compact_text(), testing::Not(HasSubstr("day")));
}

TEST(Acls, AreKept) {
  auto cib = three_services();
  must_apply(cib, create_acl_role(cib, {"ops", "description=may do much", "read", "xpath", "/cib",
                                        "write", "id", "A"}));
  must_apply(cib, create_acl_holder(cib, "acl_target", args("alice ops")));
  EXPECT_FALSE(assign_acl_role(cib, args("ops to group admins")));
  must_apply(cib, create_acl_holder(cib, "acl_group", args("admins")));
  must_apply(cib, assign_acl_role(cib, args("ops to group admins")));
  EXPECT_EQ(report::acl_text(cib),
            "ACLs are disabled, run 'mainstay acl enable' to enable\n\n"
            "User: alice\n  Roles: ops\nGroup: admins\n  Roles: ops\n"
            "Role: ops\n  Description: may do much\n"
            "  Permission: read xpath /cib (ops-read)\n  Permission: write id A (ops-write)\n");
  EXPECT_FALSE(assign_acl_role(cib, args("ops alice")));
  must_apply(cib, unassign_acl_role(cib, args("ops from alice")));
  must_apply(cib, delete_acl_permission(cib, "ops-write"));
  must_apply(cib, delete_acl_role(cib, "ops"));
  EXPECT_THAT(report::acl_text(cib), Not(HasSubstr("ops")));
}

TEST(Alerts, AreMadeChangedAndDeleted) {
  auto cib = two_nodes();
  const auto change =
      create_alert(cib, args("id=mail path=/bin/true options to=ops meta timeout=50s"));
  ASSERT_TRUE(change);
  EXPECT_THAT(change->warnings, testing::IsEmpty());
  must_apply(cib, change);
  must_apply(cib, add_recipient(cib, args("mail value=me")));
  must_apply(cib, update_alert_part(cib, "alert", args("mail options to=all")));
  EXPECT_EQ(
      report::alert_text(cib),
      "Alerts:\n Alert: mail (path=/bin/true)\n  Options: to=all\n"
      "  Meta options: timeout=50s\n  Recipients:\n   Recipient: mail-recipient (value=me)\n");
  must_apply(cib, delete_alert_parts(cib, "recipient", {"mail-recipient"}));
  must_apply(cib, delete_alert_parts(cib, "alert", {"mail"}));
  EXPECT_EQ(report::alert_text(cib), "Alerts:\n No alerts defined\n");
}

}  // namespace
}  // namespace mainstay::cib_edit
