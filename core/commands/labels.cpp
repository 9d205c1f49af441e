// SPDX-License-Identifier: Apache-2.0
// `mainstay tag …`, `acl …` and `alert …`.
#include <array>

#include "core/cib_edit/acls.h"
#include "core/cib_edit/alerts.h"
#include "core/cib_edit/settings.h"
#include "core/cib_edit/tags.h"
#include "core/commands/formats.h"
#include "core/commands/groups.h"
#include "core/report/config/config_json.h"
#include "core/report/config/section_commands.h"
#include "core/report/config/section_text.h"

namespace mainstay::cli {
namespace {

Result<CommandResult> show_tags(const Snapshot& at, const CommandArgs& request) {
  return in_format(request,
                   {.text = [&] { return report::tag_text(at.cib, request.args); },
                    .commands = [&] { return report::tag_commands_text(at.cib, request.args); },
                    .json = [&] { return report::tags_json(at, request.args); }});
}
Result<CommandResult> make_tag(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::create_tag(at.cib, request.args));
}
Result<CommandResult> change_tag(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::update_tag(at.cib, request.args, request.value_of("before"),
                                     request.value_of("after")));
}
Result<CommandResult> remove_tags(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty() ? usage_error("'tag delete' requires at least one tag ID")
                              : answer(cib_edit::delete_tags(at.cib, request.args));
}

constexpr auto kBeside = std::to_array<OptionSpec>({
    {"--before", "Insert the added resources before this member of the tag"},
    {"--after", "Insert the added resources after this member of the tag"},
});
constexpr auto kTagCommands = command_table({
    {.names = "config,list",
     .text = "Show tags and their resources",
     .args = "[TAG]…",
     .example = "mainstay tag config",
     .run = show_tags,
     .options = kFormatOptions},
    {.names = "create",
     .text = "Create a tag for a set of resources",
     .args = "TAG RESOURCE [RESOURCE]…",
     .example = "mainstay tag create frontend VIP Web",
     .run = make_tag},
    {.names = "update",
     .text = "Add resources to a tag, or remove resources from it",
     .args = "TAG [add RESOURCE…] [remove RESOURCE…]",
     .example = "mainstay tag update frontend add db remove VIP",
     .run = change_tag,
     .options = kBeside},
    {.names = "delete,remove",
     .text = "Delete tags\n"
             "The resources are not deleted. A tag that a constraint refers to cannot be deleted.",
     .args = "TAG…",
     .example = "mainstay tag delete frontend",
     .run = remove_tags},
});

Result<CommandResult> show_acls(const Snapshot& at, const CommandArgs& /*asked*/) {
  return CommandResult(report::acl_text(at.cib));
}
Result<CommandResult> enable_acls(const Snapshot& at, const CommandArgs& /*asked*/) {
  return answer(cib_edit::set_properties(at.cib, {{"enable-acl", "true"}}, false));
}
Result<CommandResult> disable_acls(const Snapshot& at, const CommandArgs& /*asked*/) {
  return answer(cib_edit::set_properties(at.cib, {{"enable-acl", "false"}}, false));
}
Result<CommandResult> make_role(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::create_acl_role(at.cib, request.args));
}
Result<CommandResult> add_permissions(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_acl_permissions(at.cib, request.args));
}
Result<CommandResult> assign_role(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::assign_acl_role(at.cib, request.args));
}
cib_edit::Emptied emptied(const CommandArgs& request) {
  return request.has("autodelete") ? cib_edit::Emptied::go : cib_edit::Emptied::stay;
}
Result<CommandResult> unassign_role(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::unassign_acl_role(at.cib, request.args, emptied(request)));
}
Result<CommandResult> make_user(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::create_acl_holder(at.cib, "acl_target", request.args));
}
Result<CommandResult> make_group(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::create_acl_holder(at.cib, "acl_group", request.args));
}
Result<CommandResult> remove_role(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() != 1
             ? usage_error("'acl role delete' requires exactly one role ID")
             : answer(cib_edit::delete_acl_role(at.cib, request.args[0], emptied(request)));
}
Result<CommandResult> remove_permission(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() != 1
             ? usage_error("'acl permission delete' requires exactly one permission ID")
             : answer(cib_edit::delete_acl_permission(at.cib, request.args[0]));
}
Result<CommandResult> remove_user(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() != 1
             ? usage_error("'acl user delete' requires exactly one user name")
             : answer(cib_edit::delete_acl_holder(at.cib, "acl_target", request.args[0]));
}
Result<CommandResult> remove_group(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() != 1
             ? usage_error("'acl group delete' requires exactly one group name")
             : answer(cib_edit::delete_acl_holder(at.cib, "acl_group", request.args[0]));
}

constexpr auto kEmptied = std::to_array<OptionSpec>(
    {{"--autodelete", "Also delete ACL users and groups that have no role left",
      OptionSpec::Kind::flag}});
constexpr auto kAclRoleCommands = command_table({
    {.names = "create",
     .text = "Create an ACL role, optionally with permissions\n"
             "TARGET is an XPath expression after 'xpath', or the ID of a CIB element after 'id'.",
     .args = "ROLE [description=TEXT] [read|write|deny xpath|id TARGET]…",
     .example = "mainstay acl role create operator description='Web operators' read xpath /cib",
     .run = make_role},
    {.names = "delete,remove",
     .text = "Delete an ACL role and remove it from all users and groups",
     .args = "ROLE",
     .example = "mainstay acl role delete operator",
     .run = remove_role,
     .options = kEmptied},
    {.names = "assign",
     .text = "Assign an ACL role to a user or group",
     .args = "ROLE [to] [user|group] NAME",
     .example = "mainstay acl role assign operator to user alice",
     .run = assign_role},
    {.names = "unassign",
     .text = "Remove an ACL role from a user or group",
     .args = "ROLE [from] [user|group] NAME",
     .example = "mainstay acl role unassign operator from user alice",
     .run = unassign_role,
     .options = kEmptied},
});
constexpr auto kAclUserCommands = command_table({
    {.names = "create",
     .text = "Add a user to the ACLs, optionally with roles\n"
             "NAME is the name of a system user. The system account is not created.",
     .args = "NAME [ROLE]…",
     .example = "mainstay acl user create alice operator",
     .run = make_user},
    {.names = "delete,remove",
     .text = "Remove a user from the ACLs",
     .args = "NAME",
     .example = "mainstay acl user delete alice",
     .run = remove_user},
});
constexpr auto kAclGroupCommands = command_table({
    {.names = "create",
     .text = "Add a group to the ACLs, optionally with roles\n"
             "NAME is the name of a system group. The system group is not created.",
     .args = "NAME [ROLE]…",
     .example = "mainstay acl group create oncall operator",
     .run = make_group},
    {.names = "delete,remove",
     .text = "Remove a group from the ACLs",
     .args = "NAME",
     .example = "mainstay acl group delete oncall",
     .run = remove_group},
});
constexpr auto kAclPermissionCommands = command_table({
    {.names = "add",
     .text = "Add permissions to an ACL role\n"
             "TARGET is an XPath expression after 'xpath', or the ID of a CIB element after 'id'. "
             "The role is created if it does not exist.",
     .args = "ROLE read|write|deny xpath|id TARGET [read|write|deny xpath|id TARGET]…",
     .example = "mainstay acl permission add operator write id Web",
     .run = add_permissions},
    {.names = "delete,remove",
     .text = "Delete a permission by ID\n"
             "'mainstay acl config' shows the IDs.",
     .args = "ID",
     .example = "mainstay acl permission delete operator-write",
     .run = remove_permission},
});
constexpr auto kAclCommands = command_table({
    {.names = "config,show",
     .text = "Show ACL roles, users and groups",
     .example = "mainstay acl config",
     .run = show_acls},
    {.names = "enable",
     .text = "Enable access control\n"
             "Members of the haclient group then have only the permissions of their roles. This "
             "sets the cluster property enable-acl to true.",
     .example = "mainstay acl enable",
     .run = enable_acls},
    {.names = "disable",
     .text = "Disable access control\n"
             "All members of the haclient group then have full access to the configuration. Roles, "
             "users and groups stay configured.",
     .example = "mainstay acl disable",
     .run = disable_acls},
    {.names = "role", .text = "Manage ACL roles", .commands = kAclRoleCommands},
    {.names = "user", .text = "Manage ACL users", .commands = kAclUserCommands},
    {.names = "group", .text = "Manage ACL groups", .commands = kAclGroupCommands},
    {.names = "permission",
     .text = "Manage the permissions of ACL roles",
     .commands = kAclPermissionCommands},
});

Result<CommandResult> show_alerts(const Snapshot& at, const CommandArgs& request) {
  return in_format(request, {.text = [&] { return report::alert_text(at.cib); },
                             .commands = [&] { return report::alert_commands_text(at.cib); },
                             .json = [&] { return report::alerts_json(at); }});
}
Result<CommandResult> make_alert(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::create_alert(at.cib, request.args));
}
Result<CommandResult> change_alert(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::update_alert_part(at.cib, "alert", request.args));
}
Result<CommandResult> remove_alerts(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty() ? usage_error("'alert delete' requires at least one alert ID")
                              : answer(cib_edit::delete_alert_parts(at.cib, "alert", request.args));
}
Result<CommandResult> make_recipient(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_recipient(at.cib, request.args, request.force));
}
Result<CommandResult> change_recipient(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::update_alert_part(at.cib, "recipient", request.args));
}
Result<CommandResult> remove_recipients(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty()
             ? usage_error("'alert recipient delete' requires at least one recipient ID")
             : answer(cib_edit::delete_alert_parts(at.cib, "recipient", request.args));
}

constexpr const char* kAlertSyntax =
    "path=PATH [id=ID] [description=TEXT] [options NAME=VALUE…] [meta NAME=VALUE…]";
constexpr const char* kRecipientSyntax =
    "ALERT value=VALUE [id=ID] [description=TEXT] [options NAME=VALUE…] [meta NAME=VALUE…]";
constexpr auto kRecipientCommands = command_table({
    {.names = "add",
     .text = "Add a recipient to an alert\n"
             "The alert agent receives VALUE as its destination, such as an email address or a "
             "file name.",
     .args = kRecipientSyntax,
     .example =
         "mainstay alert recipient add log-alert value=/var/log/cluster-alerts.log id=log-file",
     .run = make_recipient},
    {.names = "update",
     .text = "Change a recipient\n"
             "An empty VALUE removes an option or meta attribute.",
     .args = "RECIPIENT [value=VALUE] [description=TEXT] [options NAME=VALUE…] [meta NAME=VALUE…]",
     .example = "mainstay alert recipient update log-file value=/var/log/alerts.log",
     .run = change_recipient},
    {.names = "delete,remove",
     .text = "Delete recipients",
     .args = "RECIPIENT…",
     .example = "mainstay alert recipient delete log-file",
     .run = remove_recipients},
});
constexpr auto kAlertCommands = command_table({
    {.names = "config,show",
     .text = "Show alerts and their recipients",
     .example = "mainstay alert config",
     .run = show_alerts,
     .options = kFormatOptions},
    {.names = "create",
     .text = "Create an alert\n"
             "PATH is the alert agent, a program that the cluster runs when an event occurs.",
     .args = kAlertSyntax,
     .example = "mainstay alert create path=/usr/local/bin/alert_file.sh id=log-alert",
     .run = make_alert},
    {.names = "update",
     .text = "Change an alert\n"
             "An empty VALUE removes an option or meta attribute.",
     .args = "ALERT [path=PATH] [description=TEXT] [options NAME=VALUE…] [meta NAME=VALUE…]",
     .example = "mainstay alert update log-alert meta timeout=15s",
     .run = change_alert},
    {.names = "delete,remove",
     .text = "Delete alerts",
     .args = "ALERT…",
     .example = "mainstay alert delete log-alert",
     .run = remove_alerts},
    {.names = "recipient",
     .text = "Manage the recipients of alerts",
     .commands = kRecipientCommands},
});

}  // namespace

Command tag_command() {
  return {.names = "tag",
          .text = "Manage tags, which refer to several resources by one name",
          .example = "mainstay tag",
          .run = show_tags,
          .options = kFormatOptions,
          .commands = kTagCommands};
}

Command acl_command() {
  return {.names = "acl",
          .text = "Manage access control lists (ACLs)",
          .example = "mainstay acl",
          .run = show_acls,
          .commands = kAclCommands};
}

Command alert_command() {
  return {.names = "alert",
          .text = "Manage alerts, which run a program when a cluster event occurs",
          .example = "mainstay alert",
          .run = show_alerts,
          .options = kFormatOptions,
          .commands = kAlertCommands};
}

}  // namespace mainstay::cli
