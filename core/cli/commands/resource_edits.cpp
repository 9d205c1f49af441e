// SPDX-License-Identifier: Apache-2.0
// `mainstay resource …`.
#include <array>
#include <cctype>
#include <optional>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib_edit/bans.h"
#include "core/cib_edit/bundles.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/clones.h"
#include "core/cib_edit/defaults.h"
#include "core/cib_edit/groups.h"
#include "core/cib_edit/history.h"
#include "core/cib_edit/operations.h"
#include "core/cib_edit/resources.h"
#include "core/cli/commands/attributes.h"
#include "core/cli/commands/formats.h"
#include "core/cli/commands/groups.h"
#include "core/report/config/config_json.h"
#include "core/report/config/relations.h"
#include "core/report/config/resource_commands.h"
#include "core/report/config/resource_text.h"
#include "core/report/config/section_commands.h"
#include "core/report/plan/places.h"
#include "core/report/plan/what_if.h"

namespace mainstay::cli {
namespace {

Strings after(const Strings& args, std::size_t count) {
  return {args.begin() + static_cast<std::ptrdiff_t>(count), args.end()};
}

Result<CommandResult> enable(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::enable_resources(at.cib, request.args));
}
/// With --simulate nothing is done, with --safe only what disturbs no other resource.
Result<CommandResult> disable(const Snapshot& at, const CommandArgs& request) {
  auto change = cib_edit::disable_resources(at.cib, request.args);
  if (change && request.has("simulate") && request.has("brief")) {
    const auto affected = report::others_disturbed(at.cib, change->edits, {}, at.now);
    return affected ? Result<CommandResult>(join(*affected, "\n") + (affected->empty() ? "" : "\n"))
                    : affected.error();
  }
  if (change && request.has("simulate")) {
    return answer(report::plan_of_change(at.cib, change->edits, at.now));
  }
  if (change && request.has("safe")) {
    Strings meant;
    for (const std::string& id : request.args) {
      for (const pugi::xml_node primitive :
           cib_edit::primitives_of(cib_edit::find_resource(at.cib, id))) {
        meant.push_back(cib_edit::id_of(primitive));
      }
    }
    const auto others =
        report::others_disturbed(at.cib, change->edits, meant, at.now, !request.has("no-strict"));
    if (!others || !others->empty()) {
      return others
                 ? fail(Errc::conflict,
                        "Disabling specified resources would have an effect on other resources: " +
                            quoted_list(*others))
                 : others.error();
    }
  }
  return answer(std::move(change));
}
Result<CommandResult> disable_safely(const Snapshot& at, const CommandArgs& request) {
  CommandArgs safe = request;
  safe.options["safe"] = "true";
  return disable(at, safe);
}

Result<CommandResult> meta(const Snapshot& at, const CommandArgs& request) {
  if (request.args.size() < 2) {
    return usage_error("resource meta wants a resource id and NAME=VALUE");
  }
  const auto values = parse_options(after(request.args, 1));
  return values ? answer(cib_edit::set_meta(at.cib, {request.args[0]}, *values))
                : usage_error(values.error().context);
}

Result<CommandResult> manage(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::manage_resources(at.cib, request.args, request.has("monitor")));
}
Result<CommandResult> unmanage(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::unmanage_resources(at.cib, request.args, request.has("monitor")));
}

/// The uname where a resource runs alone, for `ban` without a node.
Result<std::string> where_it_runs(const Snapshot& at, const std::string& id, bool promoted) {
  if (!cib_edit::find_resource(at.cib, id)) {
    return fail(Errc::not_found, "bundle/clone/group/resource '" + id + "' does not exist");
  }
  const auto nodes = report::active_nodes(at.cib, at.now, id, promoted);
  if (nodes && nodes->size() != 1) {
    return fail(Errc::invalid_input,
                formatted("Resource '{}' {} on {} nodes: you must specify a node", id,
                          promoted ? "is promoted" : "runs", nodes->size()));
  }
  return nodes ? Result<std::string>(nodes->front()) : nodes.error();
}

/// "ID [NODE] [lifetime=DURATION]".
Result<CommandResult> place_resource(const Snapshot& at, const CommandArgs& request,
                                     const char* verb, decltype(cib_edit::ban)& place) {
  constexpr std::string_view kLifetime = "lifetime=";
  Strings args;
  std::optional<WallTime> until;
  for (const std::string& word : request.args) {
    if (!word.starts_with(kLifetime)) {
      args.push_back(word);
      continue;
    }
    std::string lifetime = word.substr(kLifetime.size());
    lifetime.insert(0, !lifetime.empty() && std::isdigit(lifetime[0]) != 0 ? "P" : "");
    const auto length = cib::parse_duration(lifetime);
    if (!length || !lifetime.starts_with('P')) {
      return usage_error("'" + lifetime + "' is no ISO 8601 duration such as PT5M or P1D");
    }
    until = at.now.utc + *length;
  }
  if (args.empty() || args.size() > 2) {
    return usage_error(formatted("resource {} wants a resource id and, at choice, a node", verb));
  }
  const auto node = args.size() == 2 ? Result<std::string>(args[1])
                                     : where_it_runs(at, args[0], request.has("promoted"));
  const cib_edit::BannedRole role =
      request.has("promoted") ? cib_edit::BannedRole::promoted : cib_edit::BannedRole::any;
  return node ? answer(place(at.cib, args[0], *node, until, role)) : node.error();
}
Result<CommandResult> ban_resource(const Snapshot& at, const CommandArgs& request) {
  return place_resource(at, request, "ban", cib_edit::ban);
}
Result<CommandResult> prefer_node(const Snapshot& at, const CommandArgs& request) {
  const bool has_node = request.args.size() > 1 && !request.args[1].starts_with("lifetime=");
  auto placed = place_resource(at, request, "move-with-constraint",
                               has_node ? cib_edit::prefer : cib_edit::ban);
  if (placed && !has_node) {  // away, and not just down
    auto& expected = std::get<CibChange>(*placed).expected;
    expected.push_back({expected.front().resource, cib_edit::Expectation::Kind::runs});
  }
  return placed;
}

Result<CommandResult> clear(const Snapshot& at, const CommandArgs& request) {
  const Strings& args = request.args;
  return args.empty() || args.size() > 2
             ? usage_error("resource clear wants a resource id and, at choice, a node")
             : answer(cib_edit::clear_bans(
                   at.cib, args[0], args.size() == 2 ? args[1] : "",
                   request.has("expired") ? std::optional(at.now) : std::nullopt));
}

Result<CommandResult> forget(const Snapshot& at, const CommandArgs& request,
                             cib_edit::Forget what) {
  const auto which = cib_edit::parse_failures(request.args);
  return which ? answer(cib_edit::forget_history(at.cib, *which, what, request.has("strict")))
               : which.error();
}
Result<CommandResult> cleanup(const Snapshot& at, const CommandArgs& request) {
  return forget(at, request, cib_edit::Forget::failures);
}
Result<CommandResult> refresh(const Snapshot& at, const CommandArgs& request) {
  return forget(at, request, cib_edit::Forget::all);
}

Result<CommandResult> show_resources(const Snapshot& at, const CommandArgs& request) {
  const Strings all = report::top_level_ids(at.cib);
  return in_format(
      request,
      {.text =
           [&] {
             return request.args.empty() && all.empty()
                        ? Result<std::string>("")
                        : report::resource_config_text(at.cib,
                                                       request.args.empty() ? all : request.args);
           },
       .commands = [&] { return report::resource_commands_text(at.cib, request.args); },
       .json = [&] { return report::resources_json(at, report::Which::resources, request.args); }});
}

Result<CommandResult> show_relations(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() == 1
             ? answer(report::relations_text(at.cib, request.args[0], request.has("full")))
             : usage_error("resource relations wants a resource id");
}

Result<CommandResult> group_add(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() < 2
             ? usage_error("resource group add wants a group id and resource ids")
             : answer(cib_edit::add_to_group(at.cib, request.args[0], after(request.args, 1),
                                             request.value_of("before"),
                                             request.value_of("after")));
}

Result<CommandResult> group_remove(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty()
             ? usage_error(
                   "resource group remove wants a group "
                   "id and, at choice, resource ids")
             : answer(cib_edit::remove_from_group(at.cib, request.args[0], after(request.args, 1)));
}

Result<CommandResult> unclone_resource(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() == 1 ? answer(cib_edit::unclone(at.cib, request.args[0]))
                                  : usage_error(
                                        "resource unclone wants the id of "
                                        "a clone or of what is in it");
}

/// "RESOURCE OPERATION [NAME=VALUE]…".
struct NamedOperation {
  std::string resource;
  cib_edit::OperationArguments operation;
};

Result<NamedOperation> read_operation(const Strings& args) {
  if (args.size() < 2) {
    return usage_error("wants a resource id, an operation and NAME=VALUE");
  }
  const auto options = parse_options(after(args, 2));
  return options ? Result<NamedOperation>(NamedOperation{args[0], {args[1], *options}})
                 : usage_error(options.error().context);
}
Result<CommandResult> operation_add(const Snapshot& at, const CommandArgs& request) {
  const auto named = read_operation(request.args);
  return named ? answer(cib_edit::add_operation(at.cib, named->resource, named->operation,
                                                request.force))
               : named.error();
}
Result<CommandResult> operation_remove(const Snapshot& at, const CommandArgs& request) {
  if (request.args.size() == 1) {
    return answer(cib_edit::remove_operation(at.cib, request.args[0]));
  }
  const auto named = read_operation(request.args);
  return named ? answer(cib_edit::remove_operation(at.cib, named->resource, named->operation))
               : named.error();
}

/// What `resource defaults` and `resource op defaults` do, each for its section.
template <const char* const& kSection>
struct Defaults {
  /// Without values they are shown.
  static Result<CommandResult> show_or_set(const Snapshot& at, const CommandArgs& request) {
    const auto values = parse_options(request.args);
    if (!values) {
      return usage_error(values.error().context);
    }
    return values->empty()
               ? in_format(
                     request,
                     {.text =
                          [&] {
                            return report::defaults_text(
                                at, kSection, request.has("full"),
                                request.has("all") || request.has("no-expire-check"));
                          },
                      .commands = [&] { return report::default_commands_text(at.cib, kSection); },
                      .json = [&] { return report::defaults_json(at, kSection); }})
               : answer(cib_edit::set_defaults(at.cib, kSection, *values));
  }
  static Result<CommandResult> create(const Snapshot& at, const CommandArgs& request) {
    return answer(cib_edit::create_default_set(at.cib, kSection, request.args));
  }
  static Result<CommandResult> update(const Snapshot& at, const CommandArgs& request) {
    return answer(cib_edit::update_default_set(at.cib, kSection, request.args));
  }
  static Result<CommandResult> remove(const Snapshot& at, const CommandArgs& request) {
    return request.args.empty()
               ? usage_error("the ids of which sets?")
               : answer(cib_edit::delete_default_sets(at.cib, kSection, request.args));
  }

  static constexpr auto kSets = command_table({
      {"create", "Create a set, which may hold for some only",
       "[id=ID] [score=SCORE] [meta NAME=VALUE…] [rule EXPRESSION]", create},
      {"update", "Change a set", "ID [meta] NAME=VALUE…; an empty VALUE removes", update},
      {"delete,remove", "Delete sets", "ID…", remove},
  });
  static constexpr auto kVerbs = command_table({
      {"config", "Show them", "", show_or_set},
      {"update", "Change the first set", "NAME=VALUE…", show_or_set},
      {.names = "set",
       .text = "Sets of defaults",
       .args = "create|update|delete …",
       .verbs = kSets},
  });
};

constexpr const char* kOfResources = "rsc_defaults";
constexpr const char* kOfOperations = "op_defaults";
using ResourceDefaults = Defaults<kOfResources>;
using OperationDefaults = Defaults<kOfOperations>;

Result<CommandResult> list_groups(const Snapshot& at, const CommandArgs& /*asked*/) {
  return CommandResult(report::group_list_text(at.cib));
}

Result<CommandResult> show_failcounts(const Snapshot& at, const CommandArgs& request) {
  const auto which = cib_edit::parse_failures(request.args);
  return which ? answer(report::failcount_text(at.cib, at.now, *which, request.has("full")))
               : which.error();
}
constexpr const char* kFailureWords = "[ID] [node=NODE] [operation=NAME [interval=DURATION]]";
constexpr auto kFailcountVerbs = command_table({
    {"show", "Show them", kFailureWords, show_failcounts},
    {"reset", "The older name of cleanup", "ID [NODE]", cleanup},
});

Result<CommandResult> utilization(const Snapshot& at, const CommandArgs& request) {
  return show_or_set_attributes(at, request, cib_edit::AttributePlace::Section::capacity);
}

constexpr auto kGroupOptions = std::to_array<OptionSpec>({
    {"--before", "In front of this member"},
    {"--after", "Behind this member"},
});

constexpr OptionSpec kSimulate = {"--simulate", "Show what would happen, and do nothing",
                                  OptionSpec::Kind::flag};
constexpr OptionSpec kBrief = {"--brief", "With --simulate: only names of resources",
                               OptionSpec::Kind::flag};
constexpr OptionSpec kNoStrict = {"--no-strict", "Others may be moved, not stopped",
                                  OptionSpec::Kind::flag};
constexpr std::array kDisableOptions = {
    OptionSpec{"--safe", "Only if no other resource is disturbed by it", OptionSpec::Kind::flag},
    kSimulate, kBrief, kNoStrict};
constexpr std::array kSafeOptions = {kSimulate, kBrief, kNoStrict};
constexpr std::array kPromoted = {kPromotedOnly};
constexpr std::array kClearOptions = {
    OptionSpec{"--expired", "Only what has outlived its lifetime", OptionSpec::Kind::flag},
    OptionSpec{"--master,--promoted", "Those of all roles are removed anyhow",
               OptionSpec::Kind::flag}};
constexpr auto kMonitorSwitch = std::to_array<OptionSpec>(
    {{"--monitor", "Switch their monitors, too", OptionSpec::Kind::flag}});
constexpr auto kDefaultsOptions = std::to_array<OptionSpec>(
    {kOutputFormat,
     {"--full", "Show ids of rules", OptionSpec::Kind::flag},
     {"--all", "Those whose time is over, too", OptionSpec::Kind::flag},
     {"--no-check-expired,--no-expire-check", "The same, unmarked", OptionSpec::Kind::flag}});

constexpr auto kStrict = std::to_array<OptionSpec>(
    {{"--full,--strict", "Only what is named, not its group or clone", OptionSpec::Kind::flag}});
constexpr auto kByOperation =
    std::to_array<OptionSpec>({{"--full", "For each operation", OptionSpec::Kind::flag}});

constexpr auto kRelationOptions = std::to_array<OptionSpec>(
    {{"--full", "With the ids of constraints and the kinds of resources", OptionSpec::Kind::flag}});

constexpr auto kGroupCommands = command_table({
    {"add", "Put resources into a group", "GROUP RESOURCE [RESOURCE]…", group_add, kGroupOptions,
     true},
    {"list", "Show groups and their members", "", list_groups},
    {"remove,delete",
     "Take resources (or all) out of a group",
     "GROUP [RESOURCE]…",
     group_remove,
     {},
     true},
});

constexpr auto kOperationCommands = command_table({
    {.names = "add",
     .text = "Add an operation",
     .args = "RESOURCE OPERATION [NAME=VALUE]… (interval=, timeout=, on-fail=, role=)",
     .run = operation_add,
     .sets = cib::OptionOwner::operation},
    {"remove,delete", "Remove an operation", "RESOURCE OPERATION [NAME=VALUE]… | ID",
     operation_remove},
    {.names = "defaults",
     .text = "Show or set defaults of all operations",
     .args = "[update] [NAME=VALUE]… | set create|update|delete …",
     .run = OperationDefaults::show_or_set,
     .options = kDefaultsOptions,
     .sets = cib::OptionOwner::operation,
     .verbs = OperationDefaults::kVerbs},
});

Result<CommandResult> make_bundle(const Snapshot& at, const CommandArgs& request) {
  return answer(
      cib_edit::create_bundle(at.cib, request.args, request.has("disabled"), request.force));
}
Result<CommandResult> change_bundle(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::update_bundle(at.cib, request.args, request.force));
}
Result<CommandResult> restart_bundle(const Snapshot& at, const CommandArgs& request) {
  return answer(
      cib_edit::reset_bundle(at.cib, request.args, request.has("disabled"), request.force));
}

constexpr auto kBundleOptions =
    std::to_array<OptionSpec>({{"--disabled", "Do not start it", OptionSpec::Kind::flag}});
constexpr auto kBundleCommands = command_table({
    {"create", "Configure containers for a resource",
     "ID container [docker|podman|rkt] image=IMAGE [NAME=VALUE]… [network NAME=VALUE…] "
     "[port-map NAME=VALUE…]… [storage-map NAME=VALUE…]… [meta NAME=VALUE…]",
     make_bundle, kBundleOptions, true},
    {"update",
     "Change them; an empty VALUE removes",
     "ID [container NAME=VALUE…] [network NAME=VALUE…] [port-map add NAME=VALUE… | remove MAP…]… "
     "[storage-map add NAME=VALUE… | remove MAP…]… [meta NAME=VALUE…]",
     change_bundle,
     {},
     true},
    {"reset", "Configure them anew", "ID container image=IMAGE …, as of create", restart_bundle,
     kBundleOptions, true},
});

constexpr auto kCommonCommands = command_table({
    {"cleanup", "Forget failures", kFailureWords, cleanup, kStrict},
    {"refresh", "Forget the history and look again", "[ID] [node=NODE]", refresh, kStrict},
    {.names = "failcount",
     .text = "Show how often resources have failed",
     .args = kFailureWords,
     .run = show_failcounts,
     .options = kByOperation,
     .verbs = kFailcountVerbs},
    {.names = "meta",
     .text = "Set meta attributes",
     .args = "ID NAME=VALUE…; an empty VALUE removes",
     .run = meta,
     .can_wait = true,
     .sets = cib::OptionOwner::resource},
    {.names = "op", .text = "Operations of a resource", .commands = kOperationCommands},
    {.names = "defaults",
     .text = "Show or set meta attributes of all resources",
     .args = "[update] [NAME=VALUE]… | set create|update|delete …",
     .run = ResourceDefaults::show_or_set,
     .options = kDefaultsOptions,
     .sets = cib::OptionOwner::resource,
     .verbs = ResourceDefaults::kVerbs},
});

constexpr auto kResourceCommands = command_table({
    {.names = "enable",
     .text = "Let the cluster start resources",
     .args = "ID [ID]…",
     .run = enable,
     .can_wait = true},
    {.names = "disable",
     .text = "Stop resources and keep them stopped",
     .args = "ID [ID]…",
     .run = disable,
     .options = kDisableOptions,
     .can_wait = true},
    {.names = "safe-disable",
     .text = "The same, if no other resource is disturbed by it",
     .args = "ID [ID]…",
     .run = disable_safely,
     .options = kSafeOptions,
     .can_wait = true},
    {.names = "move-with-constraint",
     .text = "Move a resource and leave the constraint that does it",
     .args = "ID [NODE] [lifetime=DURATION]",
     .run = prefer_node,
     .options = kPromoted,
     .can_wait = true},
    {.names = "ban",
     .text = "Keep a resource off a node",
     .args = "ID [NODE] [lifetime=DURATION]",
     .run = ban_resource,
     .options = kPromoted,
     .can_wait = true},
    {.names = "clear",
     .text = "Remove what ban and move left",
     .args = "ID [NODE]",
     .run = clear,
     .options = kClearOptions,
     .can_wait = true},
    {"config", "Show how resources are configured", "[ID]…", show_resources, kFormatOptions},
    {"show", "The older name of config", "[ID]…", show_resources, kShowOptions},
    {"relations", "Show what a resource waits for, and what waits for it", "ID", show_relations,
     kRelationOptions},
    {"unmanage", "Leave resources alone, whatever they do", "ID…", unmanage, kMonitorSwitch},
    {"manage", "Manage resources again", "ID…", manage, kMonitorSwitch},
    {.names = "group", .text = "Groups of resources", .commands = kGroupCommands},
    {.names = "bundle", .text = "Resources in containers", .commands = kBundleCommands},
    {.names = "ungroup",
     .text = "Take resources (or all) out of a group",
     .args = "GROUP [RESOURCE]…",
     .run = group_remove,
     .can_wait = true},
    {.names = "unclone",
     .text = "Run it once again",
     .args = "CLONE|RESOURCE|GROUP",
     .run = unclone_resource,
     .can_wait = true},
    {"utilization", "Show or set what resources take of their node",
     "[ID [NAME=VALUE]…]; an empty VALUE removes", utilization},
});

}  // namespace

CommandList common_resource_commands() {
  return kCommonCommands;
}

CommandList resource_edit_commands() {
  return kResourceCommands;
}

}  // namespace mainstay::cli
