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
Result<Strings> chosen_nodes(const Snapshot& at, const CommandArgs& request) {
  if (request.has("all")) {
    return request.args.empty()
               ? Result<Strings>(cib_edit::node_names(at.cib))
               : fail(Errc::invalid_input, "Cannot specify both --all and a list of nodes");
  }
  return request.args.empty() ? Strings{cib_edit::local_node(at)} : request.args;
}

Result<CommandResult> set_on_nodes(const Snapshot& at, const CommandArgs& request, const char* name,
                                   const char* value) {
  const auto nodes = chosen_nodes(at, request);
  return nodes ? answer(cib_edit::set_node_attribute(at.cib, *nodes, name, value)) : nodes.error();
}

Result<CommandResult> standby(const Snapshot& at, const CommandArgs& request) {
  return set_on_nodes(at, request, "standby", "on");
}
Result<CommandResult> unstandby(const Snapshot& at, const CommandArgs& request) {
  return set_on_nodes(at, request, "standby", "");
}
Result<CommandResult> maintenance(const Snapshot& at, const CommandArgs& request) {
  return set_on_nodes(at, request, "maintenance", "on");
}
Result<CommandResult> unmaintenance(const Snapshot& at, const CommandArgs& request) {
  return set_on_nodes(at, request, "maintenance", "");
}

Result<CommandResult> show_or_set(const Snapshot& at, const CommandArgs& request,
                                  cib_edit::AttributePlace::Section section, const char* set_tag) {
  const std::string format = request.value_of("output-format");
  if (format.empty() || format == "text") {
    return show_or_set_attributes(at, request, section);
  }
  return !request.args.empty()
             ? usage_error("--output-format=" + format + " tells of all nodes; name none")
             : in_format(request,
                         {.text = {},
                          .commands = [&] { return report::node_commands_text(at.cib, set_tag); },
                          .json = [&] { return report::nodes_json(at); }});
}
Result<CommandResult> node_attributes(const Snapshot& at, const CommandArgs& request) {
  return show_or_set(at, request, cib_edit::AttributePlace::Section::nodes, "instance_attributes");
}
Result<CommandResult> node_capacity(const Snapshot& at, const CommandArgs& request) {
  return show_or_set(at, request, cib_edit::AttributePlace::Section::utilization, "utilization");
}

constexpr auto kAllNodes =
    std::to_array<OptionSpec>({{"--all", "All nodes", OptionSpec::Kind::flag}});
constexpr auto kAttributeOptions =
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
     .args = kAttributeWords,
     .run = node_attributes,
     .options = kAttributeOptions,
     .sets = cib::OptionOwner::node},
    {"utilization", "Show or set what nodes have to give", kAttributeWords, node_capacity,
     kAttributeOptions},
});

}  // namespace

Command node_command() {
  return {.names = "node", .text = "Manage cluster nodes", .commands = kNodeCommands};
}

}  // namespace mainstay::cli
