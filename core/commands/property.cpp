// SPDX-License-Identifier: Apache-2.0
// `mainstay property …`.
#include <array>

#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/settings.h"
#include "core/client/invocation.h"
#include "core/commands/formats.h"
#include "core/commands/groups.h"
#include "core/hosts/cluster_hosts.h"
#include "core/report/config/config_json.h"
#include "core/report/config/properties.h"
#include "core/report/config/section_commands.h"
#include "core/report/status/status_view.h"

namespace mainstay::cli {
namespace {

/// Pacemaker writes these three into the CIB. mainstay only shows them.
Options cluster_facts(const Snapshot& at, const Invocation& invocation) {
  if (!at.cluster) {
    return {};
  }
  const auto view = report::make_status_view(at.cib, *at.cluster, at.now);
  const bool has_corosync = at.cluster->membership == "corosync";
  Options facts = {
      {"cluster-infrastructure", at.cluster->membership},
      {"cluster-name", has_corosync && cib_edit::property(at.cib, "cluster-name").empty()
                           ? configured_cluster_name(invocation)
                           : ""},
      {"dc-version", view ? view->dc_version() : ""}};
  std::erase_if(facts, [](const auto& fact) { return fact.second.empty(); });
  return facts;
}

int show_properties(const Invocation& request) {
  const auto at = request.cib().load();
  if (!at) {
    return print_error(at.error());
  }
  const report::DefaultValues defaults = request.has("defaults") ? report::DefaultValues::alone
                                         : request.has("all")    ? report::DefaultValues::too
                                                                 : report::DefaultValues::no;
  const auto text = [&] {
    return report::property_text(at->cib, request.args, defaults, cluster_facts(*at, request));
  };
  const auto shown =
      in_format(request, {.text = text,
                          .commands = [&] { return report::property_commands_text(at->cib); },
                          .json = [&] { return report::properties_json(*at); }});
  if (!shown) {
    return print_usage_error(shown.error().context);
  }
  print(std::get<std::string>(*shown));
  return kDone;
}

Result<CommandResult> set_values(const Snapshot& at, const CommandArgs& request) {
  const auto values = parse_options(request.args);
  return values ? answer(cib_edit::set_properties(at.cib, *values, request.force)) : values.error();
}

Result<CommandResult> unset_values(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty()
             ? usage_error("'property unset' requires at least one property name")
             : answer(cib_edit::unset_properties(at.cib, request.args, request.force));
}

Result<CommandResult> show_defaults(const Snapshot& /*at*/, const CommandArgs& request) {
  return answer(report::property_defaults_text(request.args));
}

Result<CommandResult> describe_properties(const Snapshot& /*at*/, const CommandArgs& request) {
  const std::string format = request.value_of("output-format");
  if (format == "json") {
    return answer(report::property_metadata_json(request.args));
  }
  if (!format.empty() && format != "text") {
    return usage_error("'property describe' accepts only the output formats 'text' and 'json'");
  }
  return answer(request.has("json") ? report::property_descriptions_json(request.args)
                                    : report::property_descriptions_text(request.args));
}

constexpr auto kWithDefaults = std::to_array<OptionSpec>(
    {{"--all", "Also show the default values of properties that are not set",
      OptionSpec::Kind::flag},
     {"--defaults", "Show only the default values", OptionSpec::Kind::flag},
     kOutputFormat});
constexpr auto kDescribeOptions = std::to_array<OptionSpec>(
    {kJson,
     {"--output-format", "Output format: text (default), or json with the keys of pcs"},
     kVerbose[0]});

constexpr auto kPropertyCommands = command_table({
    {.names = "set",
     .text = "Set cluster properties\n"
             "'mainstay property describe' lists the properties and their meaning.",
     .args = "NAME=VALUE [NAME=VALUE]…",
     .example = "mainstay property set maintenance-mode=true",
     .run = set_values,
     .sets = cib::OptionOwner::cluster},
    {.names = "unset",
     .text = "Remove cluster properties, so that their defaults apply",
     .args = "NAME [NAME]…",
     .example = "mainstay property unset maintenance-mode",
     .run = unset_values},
    {.names = "config,list,show",
     .text = "Show the cluster properties that are set",
     .args = "[NAME]…",
     .example = "mainstay property config\n"
                "mainstay property config --all",
     .run = remote(show_properties),
     .options = kWithDefaults},
    {.names = "defaults",
     .text = "Show the default values of cluster properties",
     .args = "[NAME]…",
     .example = "mainstay property defaults no-quorum-policy",
     .run = show_defaults,
     .options = kVerbose,
     .needs_cib = false},
    {.names = "describe",
     .text = "Describe cluster properties",
     .args = "[NAME]…",
     .example = "mainstay property describe no-quorum-policy",
     .run = describe_properties,
     .options = kDescribeOptions,
     .needs_cib = false},
});

}  // namespace

Command property_command() {
  return {.names = "property",
          .text = "Manage cluster properties",
          .example = "mainstay property",
          .run = remote(show_properties),
          .options = kWithDefaults,
          .commands = kPropertyCommands};
}

}  // namespace mainstay::cli
