// SPDX-License-Identifier: Apache-2.0
// `mainstay node …`.
#include <array>

#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/cib_edit/settings.h"
#include "core/commands/attributes.h"
#include "core/commands/formats.h"
#include "core/commands/groups.h"
#include "core/report/config/config_json.h"
#include "core/report/config/section_commands.h"

namespace mainstay::cli {
namespace {

/// The named nodes, all nodes with --all, or else the local node.
Result<Strings> chosen_nodes(const Snapshot& at, const CommandArgs& request) {
  if (request.has("all")) {
    return request.args.empty()
               ? Result<Strings>(cib_edit::all_node_names(at.cib))
               : fail(Errc::invalid_input, "Cannot specify both --all and a list of nodes");
  }
  return request.args.empty() ? Strings{cib_edit::local_node(at)} : request.args;
}

Result<CommandResult> set_on_nodes(const Snapshot& at, const CommandArgs& request, const char* name,
                                   const char* value) {
  const auto nodes = chosen_nodes(at, request);
  return nodes ? answer(cib_edit::set_node_attribute(at.cib, *nodes, name, value)) : nodes.error();
}

/// A standby does not move these resources, which --wait must report.
std::vector<cib_edit::Expectation> departures_of_unmanaged(const Snapshot& at,
                                                           const Strings& nodes) {
  std::vector<cib_edit::Expectation> expected;
  const cib::Settings settings(at.cib);
  for (const std::string& node : nodes) {
    for (const cib::ActiveResource& each : cib::active_resources(at.cib, node)) {
      if (!settings.is_managed(node, each.resource)) {
        expected.push_back({each.resource, cib_edit::Expectation::Kind::off_node, node});
      }
    }
  }
  return expected;
}

Result<CommandResult> standby(const Snapshot& at, const CommandArgs& request) {
  auto result = set_on_nodes(at, request, "standby", "on");
  if (result && at.cluster) {
    std::get<CibChange>(*result).expected = departures_of_unmanaged(at, *chosen_nodes(at, request));
  }
  return result;
}
Result<CommandResult> unstandby(const Snapshot& at, const CommandArgs& request) {
  auto result = set_on_nodes(at, request, "standby", "");
  for (const std::string& node : result ? *chosen_nodes(at, request) : Strings()) {
    if (cib::transient_attribute(at.cib, node, "standby")) {
      std::get<CibChange>(*result).edits.push_back(cib::attribute_removal(node, "standby"));
    }
  }
  return result;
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
             ? usage_error("--output-format=" + format +
                           " always shows all nodes and accepts no arguments")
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
    std::to_array<OptionSpec>({{"--all", "Apply to all nodes", OptionSpec::Kind::flag}});
constexpr auto kAttributeOptions = std::to_array<OptionSpec>(
    {kOutputFormat, {"--name", "Show only the attribute with this name"}});
constexpr const char* kAttributeSyntax = "[NODE [NAME=VALUE]…]";

constexpr auto kNodeCommands = command_table({
    {.names = "standby",
     .text = "Put nodes in standby mode\n"
             "A node in standby runs no resources: the cluster moves them to other nodes, or stops "
             "them if no other node can run them. The default is the local node.",
     .args = "[NODE]…",
     .example = "mainstay node standby node1 --wait",
     .run = standby,
     .options = kAllNodes,
     .can_wait = true},
    {.names = "unstandby",
     .text = "Take nodes out of standby mode\n"
             "The nodes can run resources again. The default is the local node.",
     .args = "[NODE]…",
     .example = "mainstay node unstandby node1\n"
                "mainstay node unstandby --all",
     .run = unstandby,
     .options = kAllNodes,
     .can_wait = true},
    {.names = "maintenance",
     .text = "Put nodes in maintenance mode\n"
             "Resources on these nodes keep running but are unmanaged: the cluster does not start, "
             "stop or recover them. The default is the local node.",
     .args = "[NODE]…",
     .example = "mainstay node maintenance node1",
     .run = maintenance,
     .options = kAllNodes,
     .can_wait = true},
    {.names = "unmaintenance",
     .text =
         "Take nodes out of maintenance mode\n"
         "The cluster manages the resources on these nodes again. The default is the local node.",
     .args = "[NODE]…",
     .example = "mainstay node unmaintenance node1",
     .run = unmaintenance,
     .options = kAllNodes,
     .can_wait = true},
    {.names = "attribute",
     .text = "Show or set node attributes\n"
             "Rules, such as those of location constraints, can refer to node attributes. An empty "
             "VALUE removes the attribute.",
     .args = kAttributeSyntax,
     .example = "mainstay node attribute\n"
                "mainstay node attribute node1 rack=1",
     .run = node_attributes,
     .options = kAttributeOptions,
     .sets = cib::OptionOwner::node},
    {.names = "utilization",
     .text = "Show or set the capacity that nodes provide\n"
             "Values are integers. They affect placement only if the cluster property "
             "placement-strategy is not 'default'. An empty VALUE removes the attribute.",
     .args = kAttributeSyntax,
     .example = "mainstay node utilization node1 cpu=8 memory=16384",
     .run = node_capacity,
     .options = kAttributeOptions},
});

}  // namespace

Command node_command() {
  return {.names = "node",
          .text = "Manage standby mode, maintenance mode and attributes of nodes",
          .commands = kNodeCommands};
}

}  // namespace mainstay::cli
