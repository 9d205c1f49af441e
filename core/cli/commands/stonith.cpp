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

namespace mainstay::command {
namespace {

std::string levels_below(const cib::Document& cib) {
  const std::string levels = fencing_levels_text(cib);
  return levels.empty() ? "" : "\nFencing Levels:\n" + indented(levels, " ");
}

Result<Answer> show_devices(const Snapshot& at, const Asked& asked) {
  const Words known = device_ids(at.cib);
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
    auto text = resource_config_text(cib, devices);
    return text ? Result<std::string>(*text + levels_below(cib)) : text;
  };
  return in_format(asked, {.text = unless_empty(with_levels),
                           .commands = unless_empty(resource_commands_text),
                           .json = [&] { return resources_json(at, Which::devices, ids); }});
}

Result<Answer> device_status(const Snapshot& at, const Asked& asked) {
  const auto text = resource_status_text(at, asked, Which::devices);
  return text ? Result<Answer>(*text + levels_below(at.cib)) : text.error();
}

/// The list that `stonith update` would be given, for who may let resources restart.
Result<Answer> update_disks(const Snapshot& at, const Asked& asked) {
  const pugi::xml_node device =
      asked.words.empty() ? pugi::xml_node() : find_resource(at.cib, asked.words[0]);
  if (asked.words.size() < 3 || !is_device(device)) {
    return usage_error("wants a fencing device, and set, add or remove with paths");
  }
  std::set<std::string> disks;
  const std::string now = nvpair_value(device, "instance_attributes", "devices");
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

Result<Answer> show_history(const Snapshot& at, const Asked& asked) {
  if (!at.cluster) {
    return fail(Errc::unsupported, "a file has no history of fencing");
  }
  const std::string node = asked.words.empty() ? "" : asked.words[0];
  std::string text;
  for (const fencing::Fencing& fencing : at.cluster->fencings) {
    if (node.empty() || fencing.target == node) {
      text += fencing_text(fencing) + "\n";
    }
  }
  for (const std::string& line : fencing_history(at.cluster->past_fencings, node)) {
    text += line + "\n";
  }
  return Answer(text);
}

Result<Answer> level_add(const Snapshot& at, const Asked& asked) {
  return answer(add_fencing_level(at.cib, asked.words, asked.force));
}
Result<Answer> level_remove(const Snapshot& at, const Asked& asked) {
  return answer(remove_fencing_level(at.cib, asked.words));
}
Result<Answer> level_clear(const Snapshot& at, const Asked& asked) {
  return answer(clear_fencing_levels(at.cib, asked.words));
}
Result<Answer> level_config(const Snapshot& at, const Asked& asked) {
  return in_format(asked, {.text = [&] { return fencing_levels_text(at.cib); },
                           .commands = [&] { return level_commands_text(at.cib); },
                           .json = [&] { return levels_json(at); }});
}

Result<Answer> use_device(const Snapshot& at, const Asked& asked) {
  return answer(enable_resources(at.cib, asked.words));
}
Result<Answer> leave_device(const Snapshot& at, const Asked& asked) {
  return answer(disable_resources(at.cib, asked.words));
}

Result<Answer> level_verify(const Snapshot& at, const Asked& /*asked*/) {
  const Words faults = fencing_level_faults(at.cib);
  return faults.empty() ? Result<Answer>(Answer(std::string()))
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

constexpr auto kCreateDeviceSwitches = std::to_array<Switch>({
    {"--disabled", "Do not use it yet", Switch::Kind::flag},
    {"--group", "Put it into this group, made if need be"},
    {"--before", "In the group: in front of this member"},
    {"--after", "In the group: behind this member"},
    kAgentValidation,
    {"--no-default-ops", "Only its monitor: it never has others", Switch::Kind::flag},
});
constexpr std::array kUpdateDeviceSwitches = {kAgentValidation};
constexpr auto kFenceSwitches = std::to_array<Switch>({
    {"--off", "Switch it off and leave it off", Switch::Kind::flag},
});

constexpr auto kSbdStatusSwitches =
    std::to_array<Switch>({{"--full", "What is on the disks, too", Switch::Kind::flag}});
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
    std::to_array<Switch>({{"--full", "All is described anyhow", Switch::Kind::flag}});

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

}  // namespace mainstay::command
