// SPDX-License-Identifier: Apache-2.0
// `mainstay stonith …`: fencing devices, their levels, and who was fenced.
#include <algorithm>
#include <array>

#include <pugixml.hpp>

#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/cib_edit/redefinition.h"
#include "core/cib_edit/resources.h"
#include "core/commands/formats.h"
#include "core/commands/groups.h"
#include "core/commands/resource_status.h"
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
    if (!std::ranges::contains(known, id)) {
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

Result<CommandResult> level_add(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_fencing_level(at.cib, request.args, request.force));
}
Result<CommandResult> level_replace(const Snapshot& at, const CommandArgs& request) {
  const Strings& args = request.args;
  if (args.size() < 4) {
    return usage_error("'stonith level replace' requires an ID, a level, a target and a device");
  }
  return answer(cib_edit::redefine(at.cib, "fencing-level", args[0], [&](const cib::Document& cib) {
    return cib_edit::add_fencing_level(cib, {args.begin() + 1, args.end()}, request.force);
  }));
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
    {"add",
     "Add a fencing level\n"
     "Levels are tried in ascending order. A level succeeds if all of its devices succeed. TARGET "
     "is a node name, regexp%PATTERN or attrib%NAME=VALUE.",
     "LEVEL TARGET DEVICE… [id=ID]", "mainstay stonith level add 1 node1 ipmi-node1", level_add},
    {"replace", "Give a fencing level a new definition in one change", "ID LEVEL TARGET DEVICE…",
     "mainstay stonith level replace fl-node1-1 1 node1 ipmi-node1", level_replace},
    {"remove,delete", "Remove a fencing level", "LEVEL [target TARGET] [stonith DEVICE…]",
     "mainstay stonith level remove 1 target node1", level_remove},
    {"clear", "Remove all fencing levels, or those of a target or of devices",
     "[target TARGET] [stonith DEVICE…]", "mainstay stonith level clear target node1", level_clear},
    {"config", "Show the fencing levels", "", "mainstay stonith level config", level_config,
     kFormatOptions},
    {"verify", "Check that the nodes and devices of all fencing levels exist", "",
     "mainstay stonith level verify", level_verify},
});

constexpr std::array kShowDeviceOptions = {kOutputFormat, kVerbose[0], kShowSecrets};

constexpr auto kStonithCommands = command_table({
    with_heading("Enable and disable fence devices",
                 {.names = "enable",
                  .text = "Enable fence devices",
                  .args = "ID [ID]…",
                  .example = "mainstay stonith enable ipmi-node1",
                  .run = use_device,
                  .can_wait = true}),
    {.names = "disable",
     .text = "Disable fence devices so that the cluster does not use them",
     .args = "ID [ID]…",
     .example = "mainstay stonith disable ipmi-node1",
     .run = leave_device,
     .can_wait = true},
    with_heading(
        "Show fence devices",
        {"status", "Show the fence devices and the nodes that they run on", "[ID] [node=NODE]",
         "mainstay stonith status\n"
         "mainstay stonith status ipmi-node1",
         device_status, kRunningOnly}),
    {"config", "Show the configuration of fence devices", "[ID]…",
     "mainstay stonith config ipmi-node1", show_devices, kShowDeviceOptions},
    with_heading("Fencing topology",
                 {.names = "level",
                  .text = "Show or change the fencing levels, the order in which devices are tried",
                  .example = "mainstay stonith level",
                  .run = level_config,
                  .options = kFormatOptions,
                  .commands = kLevelCommands}),
});

}  // namespace

Command stonith_command() {
  static const std::vector<Command> all =
      joined({stonith_device_commands(), kStonithCommands, stonith_disk_commands(),
              stonith_sbd_commands(), common_resource_commands(), description_commands()});
  return {.names = "stonith",
          .text =
              "Manage fence devices and fence nodes\n"
              "Without a subcommand, the command shows the status of the fence devices.",
          .example = "mainstay stonith",
          .run = device_status,
          .options = kRunningOnly,
          .commands = all};
}

}  // namespace mainstay::cli
