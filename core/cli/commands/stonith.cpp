// SPDX-License-Identifier: Apache-2.0
// `mainstay stonith …`: fencing devices, their levels, and who was fenced.
#include <algorithm>
#include <array>
#include <set>

#include <pugixml.hpp>

#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/cib_edit/resources.h"
#include "core/cli/commands/formats.h"
#include "core/cli/commands/groups.h"
#include "core/cli/commands/resource_status.h"
#include "core/report/config/config_json.h"
#include "core/report/config/resource_commands.h"
#include "core/report/config/resource_text.h"
#include "core/report/config/section_commands.h"
#include "core/report/status/fencing_text.h"

namespace mainstay::cli {
namespace {

std::string levels_below(const cib::Document& cib) {
  const std::string levels = cib_edit::fencing_levels_text(cib);
  return levels.empty() ? "" : "\nFencing Levels:\n" + report::indented(levels, " ");
}

Result<CommandResult> show_devices(const Snapshot& at, const CommandArgs& asked) {
  const Words known = cib_edit::device_ids(at.cib);
  for (const std::string& id : asked.words) {
    if (std::find(known.begin(), known.end(), id) == known.end()) {
      return fail(Errc::not_found, "Stonith resource '" + id + "' does not exist");
    }
  }
  const Words& ids = asked.words.empty() ? known : asked.words;
  const auto unless_empty = [&](auto text) {
    return [&at, &ids, text] { return ids.empty() ? Result<std::string>("") : text(at.cib, ids); };
  };
  const auto with_levels = [](const cib::Document& cib, const Words& devices) {
    auto text = report::resource_config_text(cib, devices);
    return text ? Result<std::string>(*text + levels_below(cib)) : text;
  };
  return in_format(
      asked, {.text = unless_empty(with_levels),
              .commands = unless_empty(report::resource_commands_text),
              .json = [&] { return report::resources_json(at, report::Which::devices, ids); }});
}

Result<CommandResult> device_status(const Snapshot& at, const CommandArgs& asked) {
  const auto text = resource_status_text(at, asked, report::Which::devices);
  return text ? Result<CommandResult>(*text + levels_below(at.cib)) : text.error();
}

/// The list that `stonith update` would be given, for who may let resources restart.
Result<CommandResult> update_disks(const Snapshot& at, const CommandArgs& asked) {
  const pugi::xml_node device =
      asked.words.empty() ? pugi::xml_node() : cib_edit::find_resource(at.cib, asked.words[0]);
  if (asked.words.size() < 3 || !cib_edit::is_device(device)) {
    return usage_error("wants a fencing device, and set, add or remove with paths");
  }
  std::set<std::string> disks;
  const std::string now = cib_edit::nvpair_value(device, "instance_attributes", "devices");
  for (std::string_view rest = asked.words[1] == "set" ? std::string_view() : now; !rest.empty();) {
    disks.emplace(take_until(rest, ','));
  }
  bool adds = true;
  for (auto word = asked.words.begin() + 1; word != asked.words.end(); ++word) {
    if (cib::is_one_of(*word, {"set", "add", "delete", "remove"})) {
      adds = *word == "set" || *word == "add";
    } else if (adds) {
      disks.insert(*word);
    } else {
      disks.erase(*word);
    }
  }
  return fail(Errc::unsupported,
              formatted("disks cannot be changed without unfencing all hosts anew, which restarts "
                        "what needs them. To do that: mainstay stonith update {} devices={}",
                        asked.words[0], join(Words(disks.begin(), disks.end()), ",")));
}

Result<CommandResult> show_history(const Snapshot& at, const CommandArgs& asked) {
  if (!at.cluster) {
    return fail(Errc::unsupported, "a file has no history of fencing");
  }
  const std::string node = asked.words.empty() ? "" : asked.words[0];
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

Result<CommandResult> level_add(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::add_fencing_level(at.cib, asked.words, asked.force));
}
Result<CommandResult> level_remove(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::remove_fencing_level(at.cib, asked.words));
}
Result<CommandResult> level_clear(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::clear_fencing_levels(at.cib, asked.words));
}
Result<CommandResult> level_config(const Snapshot& at, const CommandArgs& asked) {
  return in_format(asked, {.text = [&] { return cib_edit::fencing_levels_text(at.cib); },
                           .commands = [&] { return report::level_commands_text(at.cib); },
                           .json = [&] { return report::levels_json(at); }});
}

Result<CommandResult> use_device(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::enable_resources(at.cib, asked.words));
}
Result<CommandResult> leave_device(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::disable_resources(at.cib, asked.words));
}

Result<CommandResult> level_verify(const Snapshot& at, const CommandArgs& /*asked*/) {
  const Words faults = cib_edit::fencing_level_faults(at.cib);
  return faults.empty() ? Result<CommandResult>(CommandResult(std::string()))
                        : fail(Errc::not_found, join(faults, "\n"));
}

constexpr auto kLevelCommands = std::to_array<Command>({
    {"add", "The devices that together fence a node, at this level",
     "LEVEL TARGET DEVICE…; TARGET: NODE, regexp%PATTERN or attrib%NAME=VALUE", level_add},
    {"remove,delete", "Remove a level", "LEVEL [target TARGET] [stonith DEVICE…]", level_remove},
    {"clear", "Remove all levels, or those of a target or of devices",
     "[target TARGET] [stonith DEVICE…]", level_clear},
    {"config", "Show the levels", "", level_config, kFormatSwitches},
    {"verify", "Check that the nodes and devices of all levels exist", "", level_verify},
});

constexpr auto kHistoryVerbs = std::to_array<Command>({
    {"show", "Show it", "[NODE]", show_history},
    {"cleanup", "Forget what is over; failures count anew", "[NODE]"},
    {"update", "Show it: all nodes know the same", "[NODE]", show_history},
});

constexpr auto kCreateDeviceSwitches = std::to_array<OptionSpec>({
    {"--disabled", "Do not use it yet", OptionSpec::Kind::flag},
    {"--group", "Put it into this group, made if need be"},
    {"--before", "In the group: in front of this member"},
    {"--after", "In the group: behind this member"},
    kAgentValidation,
    {"--no-default-ops", "Only its monitor: it never has others", OptionSpec::Kind::flag},
});
constexpr std::array kUpdateDeviceSwitches = {kAgentValidation};
constexpr auto kFenceSwitches = std::to_array<OptionSpec>({
    {"--off", "Switch it off and leave it off", OptionSpec::Kind::flag},
});

constexpr auto kSbdStatusSwitches =
    std::to_array<OptionSpec>({{"--full", "What is on the disks, too", OptionSpec::Kind::flag}});
constexpr auto kSbdDeviceCommands = std::to_array<Command>({
    {"setup", "Make disks ready; what is on them is lost (with --force)",
     "device=PATH… [watchdog-timeout=S] [allocate-timeout=S] [loop-timeout=S] [msgwait-timeout=S]"},
    {"message", "Write a message for a host on a disk",
     "PATH NODE test|reset|off|crashdump|exit|clear"},
});
constexpr auto kSbdWatchdogCommands = std::to_array<Command>({
    {"list", "List the watchdogs of this host"},
    {"test", "Let one reset this host (with --force)", "[PATH]"},
});
constexpr std::array kSbdEnableSwitches = {kNoWatchdogValidation, kSkipOffline};
constexpr auto kSbdCommands = std::to_array<Command>({
    {"enable", "Let all hosts use a shared disk from the next start of the cluster on",
     "device=PATH[@NODE]… [watchdog=PATH[@NODE]]… [SBD_WATCHDOG_TIMEOUT=S] [SBD_DELAY_START=…] "
     "[SBD_STARTMODE=…] [SBD_TIMEOUT_ACTION=…]",
     nullptr, kSbdEnableSwitches},
    {"disable", "Do without it", "", nullptr, kOfReached},
    {"status", "Show where it runs, and the messages on the disks", "", nullptr,
     kSbdStatusSwitches},
    {"config", "Show its settings on all hosts"},
    {.names = "device", .text = "The shared disks", .commands = kSbdDeviceCommands},
    {.names = "watchdog", .text = "What resets a host", .commands = kSbdWatchdogCommands},
});

constexpr auto kVerbose =
    std::to_array<OptionSpec>({{"--full", "All is described anyhow", OptionSpec::Kind::flag}});

constexpr std::array kShowDeviceSwitches = {kOutputFormat, kVerbose[0]};

constexpr auto kStonithCommands = std::to_array<Command>({
    {"status", "Show the devices and where they run", "[ID] [node=NODE]", device_status,
     kRunningOnly},
    {.names = "create",
     .text = "Create a fencing device",
     .words = "ID AGENT [NAME=VALUE]… [op OPERATION [NAME=VALUE]…]… [meta NAME=VALUE…]",
     .switches = kCreateDeviceSwitches,
     .can_wait = true},
    {.names = "update",
     .text = "Change a device",
     .words = "ID [NAME=VALUE]… [meta NAME=VALUE…]; an empty VALUE removes",
     .switches = kUpdateDeviceSwitches,
     .can_wait = true},
    {"update-scsi-devices", "Tell how the disks of fence_scsi or fence_mpath are changed",
     "ID set PATH… | [add PATH…] [remove PATH…]", update_disks, kOfReached},
    {.names = "delete,remove", .text = "Delete devices", .words = "ID [ID]…", .can_wait = true},
    {"enable", "Use devices again", "ID [ID]…", use_device, {}, true},
    {"disable", "Do not use devices for fencing", "ID [ID]…", leave_device, {}, true},
    {"config", "Show how devices are configured", "[ID]…", show_devices, kShowDeviceSwitches},
    {"list", "List the installed fence agents", "[FILTER]", nullptr, kListSwitches},
    {"describe", "Show what an agent understands", "AGENT", nullptr, kVerbose},
    {.names = "level",
     .text = "Which devices are used first",
     .run = level_config,
     .switches = kFormatSwitches,
     .commands = kLevelCommands},
    {"fence", "Reboot a node by its device, at once", "NODE", nullptr, kFenceSwitches},
    {"confirm", "Say that a node is off, after you have switched it off by hand", "NODE"},
    {.names = "history",
     .text = "Show who was fenced, by whom and why not",
     .words = "[show|cleanup|update] [NODE]",
     .run = show_history,
     .verbs = kHistoryVerbs},
    {.names = "sbd",
     .text = "Hosts that switch each other off by a shared disk",
     .commands = kSbdCommands},
});

}  // namespace

Command stonith_command() {
  static const std::vector<Command> all = with_common_commands(kStonithCommands);
  return {.names = "stonith",
          .text = "Manage fencing devices, fence nodes",
          .run = device_status,
          .switches = kRunningOnly,
          .commands = all};
}

}  // namespace mainstay::cli
