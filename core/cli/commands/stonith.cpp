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

namespace mainstay::cli {
namespace {

std::string levels_below(const cib::Document& cib) {
  const std::string levels = cib_edit::fencing_levels_text(cib);
  return levels.empty() ? "" : "\nFencing Levels:\n" + report::indented(levels, " ");
}

Result<CommandResult> show_devices(const Snapshot& at, const CommandArgs& request) {
  const Strings known = cib_edit::device_ids(at.cib);
  for (const std::string& id : request.args) {
    if (std::find(known.begin(), known.end(), id) == known.end()) {
      return fail(Errc::not_found, "Stonith resource '" + id + "' does not exist");
    }
  }
  const Strings& ids = request.args.empty() ? known : request.args;
  const auto unless_empty = [&](auto text) {
    return [&at, &ids, text] { return ids.empty() ? Result<std::string>("") : text(at.cib, ids); };
  };
  const auto with_levels = [](const cib::Document& cib, const Strings& devices) {
    auto text = report::resource_config_text(cib, devices);
    return text ? Result<std::string>(*text + levels_below(cib)) : text;
  };
  return in_format(
      request, {.text = unless_empty(with_levels),
                .commands = unless_empty(report::resource_commands_text),
                .json = [&] { return report::resources_json(at, report::Which::devices, ids); }});
}

Result<CommandResult> device_status(const Snapshot& at, const CommandArgs& request) {
  const auto text = resource_status_text(at, request, report::Which::devices);
  return text ? Result<CommandResult>(*text + levels_below(at.cib)) : text.error();
}

/// The list that `stonith update` would be given, for who may let resources restart.
Result<CommandResult> update_disks(const Snapshot& at, const CommandArgs& request) {
  const pugi::xml_node device =
      request.args.empty() ? pugi::xml_node() : cib_edit::find_resource(at.cib, request.args[0]);
  if (request.args.size() < 3 || !cib_edit::is_device(device)) {
    return usage_error("wants a fencing device, and set, add or remove with paths");
  }
  std::set<std::string> disks;
  const std::string now = cib_edit::nvpair_value(device, "instance_attributes", "devices");
  for (std::string_view rest = request.args[1] == "set" ? std::string_view() : now;
       !rest.empty();) {
    disks.emplace(take_until(rest, ','));
  }
  bool adds = true;
  for (auto word = request.args.begin() + 1; word != request.args.end(); ++word) {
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
                        request.args[0], join(Strings(disks.begin(), disks.end()), ",")));
}

Result<CommandResult> level_add(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_fencing_level(at.cib, request.args, request.force));
}
Result<CommandResult> level_remove(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::remove_fencing_level(at.cib, request.args));
}
Result<CommandResult> level_clear(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::clear_fencing_levels(at.cib, request.args));
}
Result<CommandResult> level_config(const Snapshot& at, const CommandArgs& request) {
  return in_format(request, {.text = [&] { return cib_edit::fencing_levels_text(at.cib); },
                             .commands = [&] { return report::level_commands_text(at.cib); },
                             .json = [&] { return report::levels_json(at); }});
}

Result<CommandResult> use_device(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::enable_resources(at.cib, request.args));
}
Result<CommandResult> leave_device(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::disable_resources(at.cib, request.args));
}

Result<CommandResult> level_verify(const Snapshot& at, const CommandArgs& /*asked*/) {
  const Strings faults = cib_edit::fencing_level_faults(at.cib);
  return faults.empty() ? Result<CommandResult>(CommandResult(std::string()))
                        : fail(Errc::not_found, join(faults, "\n"));
}

constexpr auto kLevelCommands = command_table({
    {"add", "The devices that together fence a node, at this level",
     "LEVEL TARGET DEVICE…; TARGET: NODE, regexp%PATTERN or attrib%NAME=VALUE", level_add},
    {"remove,delete", "Remove a level", "LEVEL [target TARGET] [stonith DEVICE…]", level_remove},
    {"clear", "Remove all levels, or those of a target or of devices",
     "[target TARGET] [stonith DEVICE…]", level_clear},
    {"config", "Show the levels", "", level_config, kFormatOptions},
    {"verify", "Check that the nodes and devices of all levels exist", "", level_verify},
});

constexpr std::array kShowDeviceOptions = {kOutputFormat, kVerbose[0]};

constexpr auto kStonithCommands = command_table({
    {"status", "Show the devices and where they run", "[ID] [node=NODE]", device_status,
     kRunningOnly},
    {"update-scsi-devices", "Tell how the disks of fence_scsi or fence_mpath are changed",
     "ID set PATH… | [add PATH…] [remove PATH…]", update_disks, kOfReached},
    {.names = "enable",
     .text = "Use devices again",
     .args = "ID [ID]…",
     .run = use_device,
     .can_wait = true},
    {.names = "disable",
     .text = "Do not use devices for fencing",
     .args = "ID [ID]…",
     .run = leave_device,
     .can_wait = true},
    {"config", "Show how devices are configured", "[ID]…", show_devices, kShowDeviceOptions},
    {.names = "level",
     .text = "Which devices are used first",
     .run = level_config,
     .options = kFormatOptions,
     .commands = kLevelCommands},
});

}  // namespace

Command stonith_command() {
  static const std::vector<Command> all =
      joined({kStonithCommands, stonith_device_commands(), stonith_sbd_commands(),
              common_resource_commands()});
  return {.names = "stonith",
          .text = "Manage fencing devices, fence nodes",
          .run = device_status,
          .options = kRunningOnly,
          .commands = all};
}

}  // namespace mainstay::cli
