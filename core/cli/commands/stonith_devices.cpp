// SPDX-License-Identifier: Apache-2.0
// `mainstay stonith create`, `update` and `delete`, which are a resource's; fencing by hand.
#include <algorithm>
#include <iostream>

#include "core/cib_edit/fencing_levels.h"
#include "core/cli/agents/description.h"
#include "core/cli/commands/commands.h"
#include "core/cli/commands/groups.h"
#include "core/cli/context/invocation.h"
#include "core/cli/context/planned.h"
#include "core/report/status/fencing_text.h"

namespace mainstay::cli {
namespace {

constexpr std::string_view kClass = "stonith:";

int create_device(const Invocation& invocation) {
  Invocation device = invocation;
  if (device.args.size() > 1 && device.args[1].find(':') == std::string::npos) {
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
    if (std::find(known.begin(), known.end(), id) == known.end()) {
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
  const auto names = invocation.agents().list();
  if (!names) {
    return print_error(names.error());
  }
  const std::string wanted = invocation.args.empty() ? "" : invocation.args[0];
  for (const std::string& name : *names) {
    if (name.starts_with(kClass) && name.find(wanted) != std::string::npos) {
      print(name.substr(kClass.size()) + "\n");
    }
  }
  return kDone;
}

int describe_fence_agent(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("which agent? `mainstay stonith list` knows them");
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
    return print_usage_error("which node is to be fenced?");
  }
  const std::string& node = invocation.args[0];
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
    return print_usage_error("which node is off?");
  }
  const std::string& node = invocation.args[0];
  if (!invocation.force && !is_confirmed(node)) {
    return print_error(fail(Errc::invalid_input, "nothing was confirmed"));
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
    return fail(Errc::unsupported, "a file has no history of fencing");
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
    {"--disabled", "Do not use it yet", OptionSpec::Kind::flag},
    {"--group", "Put it into this group, made if need be"},
    {"--before", "In the group: in front of this member"},
    {"--after", "In the group: behind this member"},
    kAgentValidation,
    {"--no-default-ops", "Only its monitor: it never has others", OptionSpec::Kind::flag},
});

constexpr std::array kUpdateDeviceOptions = {kAgentValidation};

constexpr auto kFenceOptions = std::to_array<OptionSpec>({
    {"--off", "Switch it off and leave it off", OptionSpec::Kind::flag},
});

constexpr auto kHistoryVerbs = command_table({
    {"show", "Show it", "[NODE]", show_history},
    {"cleanup", "Forget what is over; failures count anew", "[NODE]", remote(forget_history)},
    {"update", "Show it: all nodes know the same", "[NODE]", show_history},
});

constexpr auto kStonithDeviceCommands = command_table({
    {.names = "create",
     .text = "Create a fencing device",
     .args = "ID AGENT [NAME=VALUE]… [op OPERATION [NAME=VALUE]…]… [meta NAME=VALUE…]",
     .run = remote_with_dry_run(create_device),
     .options = kCreateDeviceOptions,
     .can_wait = true},
    {.names = "update",
     .text = "Change a device",
     .args = "ID [NAME=VALUE]… [meta NAME=VALUE…]; an empty VALUE removes",
     .run = remote_with_dry_run(update_device),
     .options = kUpdateDeviceOptions,
     .can_wait = true},
    {.names = "delete,remove",
     .text = "Delete devices",
     .args = "ID [ID]…",
     .run = remote_with_dry_run(delete_devices),
     .can_wait = true},
    {"list", "List the installed fence agents", "[FILTER]", remote(list_fence_agents),
     kListSwitches},
    {"describe", "Show what an agent understands", "AGENT", remote(describe_fence_agent), kVerbose},
    {"fence", "Reboot a node by its device, at once", "NODE", remote(fence_node), kFenceOptions},
    {"confirm", "Say that a node is off, after you have switched it off by hand", "NODE",
     remote(confirm_node_off)},
    {.names = "history",
     .text = "Show who was fenced, by whom and why not",
     .args = "[show|cleanup|update] [NODE]",
     .run = show_history,
     .verbs = kHistoryVerbs},
});

}  // namespace

CommandList stonith_device_commands() {
  return kStonithDeviceCommands;
}

}  // namespace mainstay::cli
