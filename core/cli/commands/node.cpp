// SPDX-License-Identifier: Apache-2.0
// `mainstay node …`.
#include <array>

#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/settings.h"
#include "core/cli/commands/attributes.h"
#include "core/cli/commands/formats.h"
#include "core/cli/commands/groups.h"
#include "core/report/config/config_json.h"
#include "core/report/config/section_commands.h"

namespace mainstay::cli {
namespace {

/// The words, all with --all, else the node where it was asked.
Result<Words> chosen_nodes(const Snapshot& at, const CommandArgs& asked) {
  if (asked.has("all")) {
    return asked.words.empty()
               ? Result<Words>(cib_edit::node_names(at.cib))
               : fail(Errc::invalid_input, "Cannot specify both --all and a list of nodes");
  }
  return asked.words.empty() ? Words{cib_edit::local_node(at)} : asked.words;
}

Result<CommandResult> set_on_nodes(const Snapshot& at, const CommandArgs& asked, const char* name,
                                   const char* value) {
  const auto nodes = chosen_nodes(at, asked);
  return nodes ? answer(cib_edit::set_node_attribute(at.cib, *nodes, name, value)) : nodes.error();
}

Result<CommandResult> standby(const Snapshot& at, const CommandArgs& asked) {
  return set_on_nodes(at, asked, "standby", "on");
}
Result<CommandResult> unstandby(const Snapshot& at, const CommandArgs& asked) {
  return set_on_nodes(at, asked, "standby", "");
}
Result<CommandResult> maintenance(const Snapshot& at, const CommandArgs& asked) {
  return set_on_nodes(at, asked, "maintenance", "on");
}
Result<CommandResult> unmaintenance(const Snapshot& at, const CommandArgs& asked) {
  return set_on_nodes(at, asked, "maintenance", "");
}

Result<CommandResult> show_or_set(const Snapshot& at, const CommandArgs& asked,
                                  cib_edit::AttributePlace::Section section, const char* set_tag) {
  const std::string format = asked.value_of("output-format");
  if (format.empty() || format == "text") {
    return show_or_set_attributes(at, asked, section);
  }
  return !asked.words.empty()
             ? usage_error("--output-format=" + format + " tells of all nodes; name none")
             : in_format(asked,
                         {.text = {},
                          .commands = [&] { return report::node_commands_text(at.cib, set_tag); },
                          .json = [&] { return report::nodes_json(at); }});
}
Result<CommandResult> node_attributes(const Snapshot& at, const CommandArgs& asked) {
  return show_or_set(at, asked, cib_edit::AttributePlace::Section::nodes, "instance_attributes");
}
Result<CommandResult> node_capacity(const Snapshot& at, const CommandArgs& asked) {
  return show_or_set(at, asked, cib_edit::AttributePlace::Section::utilization, "utilization");
}

constexpr auto kAllNodes =
    std::to_array<OptionSpec>({{"--all", "All nodes", OptionSpec::Kind::flag}});
constexpr auto kAttributeSwitches =
    std::to_array<OptionSpec>({kOutputFormat, {"--name", "Show only the attribute of this name"}});
constexpr const char* kAttributeWords = "[NODE [NAME=VALUE]…]; an empty VALUE removes";

constexpr auto kNodeCommands = command_table({
    {"standby", "Run no resources on nodes (this one unless named)", "[NODE]…", standby, kAllNodes,
     true},
    {"unstandby", "Let nodes run resources again", "[NODE]…", unstandby, kAllNodes, true},
    {"maintenance", "Leave the resources of nodes alone", "[NODE]…", maintenance, kAllNodes, true},
    {"unmaintenance", "Manage the resources of nodes again", "[NODE]…", unmaintenance, kAllNodes,
     true},
    {.names = "attribute",
     .text = "Show or set attributes, for rules and locations",
     .words = kAttributeWords,
     .run = node_attributes,
     .switches = kAttributeSwitches,
     .sets = cib::OptionOwner::node},
    {"utilization", "Show or set what nodes have to give", kAttributeWords, node_capacity,
     kAttributeSwitches},
});

}  // namespace

Command node_command() {
  return {.names = "node", .text = "Manage cluster nodes", .commands = kNodeCommands};
}

}  // namespace mainstay::cli
