// SPDX-License-Identifier: Apache-2.0
// `mainstay tag …`, `acl …` and `alert …`.
#include <array>

#include "core/cib_edit/acls.h"
#include "core/cib_edit/alerts.h"
#include "core/cib_edit/settings.h"
#include "core/cib_edit/tags.h"
#include "core/cli/commands/formats.h"
#include "core/cli/commands/groups.h"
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
  return request.args.empty() ? usage_error("which tags?")
                              : answer(cib_edit::delete_tags(at.cib, request.args));
}

constexpr auto kBeside = std::to_array<OptionSpec>({
    {"--before", "Those that are added go in front of this member"},
    {"--after", "Those that are added go behind this member"},
});
constexpr auto kTagCommands = command_table({
    {"config,list", "Show tags", "[TAG]…", show_tags, kFormatOptions},
    {"create", "Give resources a common name", "TAG RESOURCE [RESOURCE]…", make_tag},
    {"update", "Change what has a tag", "TAG [add RESOURCE…] [remove RESOURCE…]", change_tag,
     kBeside},
    {"delete,remove", "Delete tags, not the resources", "TAG…", remove_tags},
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
             ? usage_error("which role?")
             : answer(cib_edit::delete_acl_role(at.cib, request.args[0], emptied(request)));
}
Result<CommandResult> remove_permission(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() != 1
             ? usage_error("the id of which permission?")
             : answer(cib_edit::delete_acl_permission(at.cib, request.args[0]));
}
Result<CommandResult> remove_user(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() != 1
             ? usage_error("which user?")
             : answer(cib_edit::delete_acl_holder(at.cib, "acl_target", request.args[0]));
}
Result<CommandResult> remove_group(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() != 1
             ? usage_error("which group?")
             : answer(cib_edit::delete_acl_holder(at.cib, "acl_group", request.args[0]));
}

constexpr auto kEmptied = std::to_array<OptionSpec>(
    {{"--autodelete", "Forget users and groups that are left without a role",
      OptionSpec::Kind::flag}});
constexpr auto kAclRoleCommands = command_table({
    {"create", "Create a role", "ROLE [description=TEXT] [read|write|deny xpath|id WHAT]…",
     make_role},
    {"delete,remove", "Delete a role, also where it is assigned", "ROLE", remove_role, kEmptied},
    {"assign", "Give a role to somebody", "ROLE [to] [user|group] NAME", assign_role},
    {"unassign", "Take a role from somebody", "ROLE [from] [user|group] NAME", unassign_role,
     kEmptied},
});
constexpr auto kAclUserCommands = command_table({
    {"create", "Name a user", "NAME [ROLE]…", make_user},
    {"delete,remove", "Forget a user", "NAME", remove_user},
});
constexpr auto kAclGroupCommands = command_table({
    {"create", "Name a group", "NAME [ROLE]…", make_group},
    {"delete,remove", "Forget a group", "NAME", remove_group},
});
constexpr auto kAclPermissionCommands = command_table({
    {"add", "Add permissions to a role", "ROLE read|write|deny xpath|id WHAT…", add_permissions},
    {"delete,remove", "Delete a permission", "ID", remove_permission},
});
constexpr auto kAclCommands = command_table({
    {"config,show", "Show roles and who has them", "", show_acls},
    {"enable", "Have members of haclient do only what their roles let them", "", enable_acls},
    {"disable", "Let them do everything", "", disable_acls},
    {.names = "role", .text = "Roles", .commands = kAclRoleCommands},
    {.names = "user", .text = "Users and their roles", .commands = kAclUserCommands},
    {.names = "group", .text = "Groups and their roles", .commands = kAclGroupCommands},
    {.names = "permission", .text = "Permissions of roles", .commands = kAclPermissionCommands},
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
  return request.args.empty() ? usage_error("which alerts?")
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
             ? usage_error("which recipients?")
             : answer(cib_edit::delete_alert_parts(at.cib, "recipient", request.args));
}

constexpr const char* kAlertWords =
    "path=PATH [id=ID] [description=TEXT] [options NAME=VALUE…] [meta NAME=VALUE…]";
constexpr const char* kRecipientWords =
    "ALERT value=VALUE [id=ID] [description=TEXT] [options NAME=VALUE…] [meta NAME=VALUE…]";
constexpr auto kRecipientCommands = command_table({
    {"add", "Add a recipient", kRecipientWords, make_recipient},
    {"update", "Change a recipient", "RECIPIENT NAME=VALUE… [options …] [meta …]",
     change_recipient},
    {"delete,remove", "Delete recipients", "RECIPIENT…", remove_recipients},
});
constexpr auto kAlertCommands = command_table({
    {"config,show", "Show alerts", "", show_alerts, kFormatOptions},
    {"create", "Have a program told of events", kAlertWords, make_alert},
    {"update", "Change an alert", "ALERT NAME=VALUE… [options …] [meta …]", change_alert},
    {"delete,remove", "Delete alerts", "ALERT…", remove_alerts},
    {.names = "recipient", .text = "Recipients of alerts", .commands = kRecipientCommands},
});

}  // namespace

Command tag_command() {
  return {.names = "tag",
          .text = "Names that stand for several resources",
          .run = show_tags,
          .options = kFormatOptions,
          .commands = kTagCommands};
}

Command acl_command() {
  return {.names = "acl", .text = "Who may do what", .run = show_acls, .commands = kAclCommands};
}

Command alert_command() {
  return {.names = "alert",
          .text = "Programs that are told of events",
          .run = show_alerts,
          .options = kFormatOptions,
          .commands = kAlertCommands};
}

}  // namespace mainstay::cli
