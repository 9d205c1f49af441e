// SPDX-License-Identifier: Apache-2.0
// `mainstay stonith create`, `update` and `delete`, which are a resource's; fencing by hand.
#include <algorithm>
#include <iostream>

#include "core/agent_kit/description.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/client/invocation.h"
#include "core/client/planned.h"
#include "core/commands/commands.h"
#include "core/commands/groups.h"
#include "core/report/status/fencing_text.h"

namespace mainstay::cli {
namespace {

constexpr std::string_view kClass = "stonith:";

int create_device(const Invocation& invocation) {
  Invocation device = invocation;
  if (device.args.size() > 1 && !device.args[1].contains(':')) {
    device.args[1].insert(0, kClass);
  }
  device.options["no-default-ops"] = "true";  // but its monitor
  return run_command({"resource", "create"}, device);
}

/// As with a resource, if all that are named are devices.
int change_devices(const Invocation& invocation, const Strings& ids, const char* command) {
  const auto snapshot = invocation.cib().load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  const Strings known = cib_edit::device_ids(snapshot->cib);
  for (const std::string& id : ids) {
    if (!std::ranges::contains(known, id)) {
      return print_error(fail(Errc::not_found, "Stonith resource '" + id + "' does not exist"));
    }
  }
  return run_command({"resource", command}, invocation);
}

int update_device(const Invocation& invocation) {
  const auto first = invocation.args.begin();
  return change_devices(invocation, Strings(first, first + (invocation.args.empty() ? 0 : 1)),
                        "update");
}

int delete_devices(const Invocation& invocation) {
  return change_devices(invocation, invocation.args, "delete");
}

int list_fence_agents(const Invocation& invocation) {
  const auto names = invocation.agents().list(kClass);
  if (!names) {
    return print_error(names.error());
  }
  const std::string wanted = invocation.args.empty() ? "" : invocation.args[0];
  for (const std::string& name : *names) {
    if (name.starts_with(kClass) && name.contains(wanted)) {
      print(name.substr(kClass.size()) + "\n");
    }
  }
  return kDone;
}

int describe_fence_agent(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error(
        "'stonith describe' requires the name of one fence agent. Use 'mainstay stonith list' to "
        "list the agents");
  }
  const auto info = invocation.agents().describe({"stonith", "", invocation.args[0]});
  if (!info) {
    return print_error(info.error());
  }
  print(description_text(*info, invocation.args[0]));
  return kDone;
}

int fence_node(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'stonith fence' requires exactly one node name");
  }
  const std::string& node = invocation.args[0];
  if (const auto end = look_before(invocation, {.fenced = node})) {
    return *end;
  }
  const auto done =
      invocation.cib().fence({node, invocation.has("off") ? "off" : "reboot", CibAccess::kClient});
  if (!done) {
    Error error = within("unable to fence '" + node + "'", done.error());
    if (error.code == std::errc::no_such_device) {
      error.code = make_error_code(Errc::unavailable);  // The REST API's status follows the code.
    }
    return print_error(error);
  }
  print_notice("Node: " + node + " fenced");
  record_once(invocation);
  return kDone;
}

bool is_confirmed(const std::string& node) {
  print_notice(
      "WARNING: If node " + node +
      " is not powered off or it does have access to shared resources, data corruption and/or "
      "cluster failure may occur");
  print_notice("Are you sure you want to continue? [y/N]");
  std::string answer;
  std::getline(std::cin, answer);
  return answer == "y" || answer == "Y" || answer == "yes";
}

int confirm_node_off(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'stonith confirm' requires exactly one node name");
  }
  const std::string& node = invocation.args[0];
  if (!invocation.force && !invocation.has("yes") && !is_confirmed(node)) {
    return print_error(
        fail(Errc::invalid_input,
             "canceled: the node was not confirmed as fenced. Use --force to skip the question"));
  }
  if (const auto done = invocation.cib().confirm_fenced(node); !done) {
    return print_error(done.error());
  }
  print_notice("Node: " + node + " confirmed fenced");
  return kDone;
}

int forget_history(const Invocation& invocation) {
  const std::string node = invocation.args.empty() ? "" : invocation.args[0];
  const auto done = invocation.cib().forget_fencings(node);
  return done ? kDone : print_error(done.error());
}

Result<CommandResult> show_history(const Snapshot& at, const CommandArgs& request) {
  if (!at.cluster) {
    return fail(Errc::unsupported,
                "cannot show the fencing history: a CIB file does not contain it. Run the command "
                "without -f on a cluster node");
  }
  const std::string node = request.args.empty() ? "" : request.args[0];
  std::string text;
  for (const fencing::Fencing& fencing : at.cluster->fencings) {
    if (node.empty() || fencing.target == node) {
      text += report::fencing_text(fencing) + "\n";
    }
  }
  for (const std::string& line : report::fencing_history(at.cluster->past_fencings, node)) {
    text += line + "\n";
  }
  return CommandResult(text);
}

constexpr auto kCreateDeviceOptions = std::to_array<OptionSpec>({
    {"--disabled", "Create the fence device disabled", OptionSpec::Kind::flag},
    {"--group",
     "Add the fence device to the group with this ID; the group is created if necessary"},
    {"--before", "With --group: insert the fence device before the member with this ID"},
    {"--after", "With --group: insert the fence device after the member with this ID"},
    kAgentValidation,
    {"--future", "Accept 'group ID [before|after ID]' instead of --group", OptionSpec::Kind::flag},
    {"--no-default-ops",
     "Accepted for compatibility with pcs; a fence device gets only a monitor operation by default",
     OptionSpec::Kind::flag},
});

constexpr std::array kUpdateDeviceOptions = {kAgentValidation};

constexpr auto kFenceOptions = std::to_array<OptionSpec>({
    {"--off", "Power off the node instead of rebooting it", OptionSpec::Kind::flag},
});

constexpr auto kHistoryVerbs = command_table({
    {"show", "Show the fencing history of all nodes or of one node", "[NODE]",
     "mainstay stonith history show node2", show_history},
    {"cleanup", "Clear the fencing history and retry failed fencing operations", "[NODE]",
     "mainstay stonith history cleanup node2", remote(forget_history)},
    {"update", "Show the fencing history; it is always synchronized between the nodes", "[NODE]",
     "mainstay stonith history update", show_history},
});

constexpr auto kStonithDeviceCommands = command_table({
    with_heading(
        "Fence nodes",
        {"fence",
         "Fence a node immediately\n"
         "The node is rebooted, unless --off is given. Its resources are not stopped first.",
         "NODE",
         "mainstay stonith fence node2\n"
         "mainstay stonith fence node2 --off",
         remote_with_dry_run(fence_node), kFenceOptions}),
    {"confirm",
     "Confirm that you have powered off a node manually\n"
     "Warning: run this command only after verifying that the node is powered off. The cluster "
     "treats the node as fenced and immediately starts its resources elsewhere. If the node is "
     "still running, shared data can be corrupted. --force skips the confirmation prompt.",
     "NODE", "mainstay stonith confirm node2", remote(confirm_node_off), kYesAsForce},
    {.names = "history",
     .text = "Show or clear the history of fencing operations",
     .args = "[show|cleanup|update] [NODE]",
     .example = "mainstay stonith history",
     .run = show_history,
     .verbs = kHistoryVerbs},
    with_heading("Fence agents",
                 {"list",
                  "List the installed fence agents\n"
                  "With FILTER, the command lists only agents whose name contains that text.",
                  "[FILTER]",
                  "mainstay stonith list\n"
                  "mainstay stonith list ipmi",
                  remote(list_fence_agents), kListSwitches}),
    {"describe", "Show the description and parameters of a fence agent", "AGENT",
     "mainstay stonith describe fence_ipmilan", remote(describe_fence_agent), kVerbose},
    with_heading(
        "Configure fence devices",
        {.names = "create",
         .text = "Create a fence device\n"
                 "NAME=VALUE sets a parameter of the fence agent; 'stonith describe' lists them. "
                 "pcmk_host_list or pcmk_host_map names the nodes that the device can fence.",
         .args = "ID AGENT [NAME=VALUE]… [op OPERATION [NAME=VALUE]…]… [meta NAME=VALUE…]",
         .example = "mainstay stonith create ipmi-node1 fence_ipmilan ip=192.0.2.101 "
                    "username=admin password=secret lanplus=1 pcmk_host_list=node1",
         .run = remote_with_dry_run(create_device),
         .options = kCreateDeviceOptions,
         .can_wait = true}),
    {.names = "update",
     .text = "Change the parameters or meta attributes of a fence device\n"
             "An empty VALUE removes the parameter or attribute.",
     .args = "ID [NAME=VALUE]… [meta NAME=VALUE…]",
     .example = "mainstay stonith update ipmi-node1 pcmk_delay_base=5s",
     .run = remote_with_dry_run(update_device),
     .options = kUpdateDeviceOptions,
     .can_wait = true},
    {.names = "delete,remove",
     .text = "Delete fence devices",
     .args = "ID [ID]…",
     .example = "mainstay stonith delete ipmi-node1",
     .run = remote_with_dry_run(delete_devices),
     .options = kDeleteOptions,
     .can_wait = true},
});

}  // namespace

CommandList stonith_device_commands() {
  return kStonithDeviceCommands;
}

}  // namespace mainstay::cli
