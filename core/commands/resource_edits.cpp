// SPDX-License-Identifier: Apache-2.0
// `mainstay resource …`.
#include <array>
#include <cctype>
#include <optional>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib_edit/assignments.h"
#include "core/cib_edit/bans.h"
#include "core/cib_edit/bundles.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/clones.h"
#include "core/cib_edit/defaults.h"
#include "core/cib_edit/groups.h"
#include "core/cib_edit/history.h"
#include "core/cib_edit/operations.h"
#include "core/cib_edit/redefinition.h"
#include "core/cib_edit/resources.h"
#include "core/commands/attributes.h"
#include "core/commands/formats.h"
#include "core/commands/groups.h"
#include "core/forecast/places.h"
#include "core/forecast/side_effects.h"
#include "core/report/config/config_json.h"
#include "core/report/config/relations.h"
#include "core/report/config/resource_commands.h"
#include "core/report/config/resource_text.h"
#include "core/report/config/section_commands.h"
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
    const auto affected = forecast::others_disturbed(at.cib, change->edits, {}, at.now);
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
        forecast::others_disturbed(at.cib, change->edits, meant, at.now, !request.has("no-strict"));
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
  if (!request.force) {
    safe.options["safe"] = "true";
  }
  return disable(at, safe);
}

Result<CommandResult> meta(const Snapshot& at, const CommandArgs& request) {
  if (request.args.size() < 2) {
    return usage_error("'resource meta' requires a resource ID and at least one NAME=VALUE");
  }
  const auto values = parse_options(after(request.args, 1));
  return values ? answer(cib_edit::with_overrides_accepted(
                      cib_edit::set_meta(at.cib, {request.args[0]}, *values), request.force))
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
  const auto nodes = forecast::active_nodes(at.cib, at.now, id, promoted);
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
      return usage_error("lifetime '" + lifetime +
                         "' is not a valid ISO 8601 duration. Use a value such as PT5M or P1D");
    }
    until = at.now.utc + *length;
  }
  if (args.empty() || args.size() > 2) {
    return usage_error(
        formatted("'resource {}' requires a resource ID and accepts an optional node", verb));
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
             ? usage_error("'resource clear' requires a resource ID and accepts an optional node")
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
             : usage_error("'resource relations' requires exactly one resource ID");
}

Result<CommandResult> group_add(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() < 2
             ? usage_error("'resource group add' requires a group ID and at least one resource ID")
             : answer(cib_edit::add_to_group(at.cib, request.args[0], after(request.args, 1),
                                             request.value_of("before"),
                                             request.value_of("after")));
}

Result<CommandResult> group_remove(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty()
             ? usage_error(
                   "removing resources from a group requires a group ID, optionally followed by "
                   "resource IDs")
             : answer(cib_edit::remove_from_group(at.cib, request.args[0], after(request.args, 1)));
}

Result<CommandResult> unclone_resource(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() == 1 ? answer(cib_edit::unclone(at.cib, request.args[0]))
                                  : usage_error(
                                        "'resource unclone' requires the ID of one clone, or of "
                                        "the resource or group in it");
}

/// "RESOURCE OPERATION [NAME=VALUE]…".
struct NamedOperation {
  std::string resource;
  cib_edit::OperationArguments operation;
};

Result<NamedOperation> read_operation(const Strings& args) {
  if (args.size() < 2) {
    return usage_error("'op add' and 'op remove' require a resource ID and an operation name");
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
Result<CommandResult> operation_replace(const Snapshot& at, const CommandArgs& request) {
  const auto named = read_operation(request.args);
  if (!named) {
    return named.error();
  }
  const std::string& id = request.args.front();
  const std::string resource = cib_edit::id_of(cib_edit::find_by_id(at.cib, id).parent().parent());
  return answer(cib_edit::redefine(at.cib, "op", id, [&](const cib::Document& cib) {
    return cib_edit::add_operation(cib, resource, named->operation, request.force);
  }));
}
Result<CommandResult> operation_remove(const Snapshot& at, const CommandArgs& request) {
  if (request.args.size() == 1) {
    return answer(cib_edit::remove_operation(at.cib, request.args[0]));
  }
  const auto named = read_operation(request.args);
  return named ? answer(cib_edit::remove_operation(at.cib, named->resource, named->operation))
               : named.error();
}

/// `resource defaults` and `resource op defaults`, each for its section.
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
               : answer(cib_edit::with_overrides_accepted(
                     cib_edit::set_defaults(at.cib, kSection, *values), request.force));
  }
  static Result<CommandResult> create(const Snapshot& at, const CommandArgs& request) {
    return answer(cib_edit::with_overrides_accepted(
        cib_edit::create_default_set(at.cib, kSection, request.args), request.force));
  }
  static Result<CommandResult> update(const Snapshot& at, const CommandArgs& request) {
    return answer(cib_edit::with_overrides_accepted(
        cib_edit::update_default_set(at.cib, kSection, request.args), request.force));
  }
  static Result<CommandResult> remove(const Snapshot& at, const CommandArgs& request) {
    return request.args.empty()
               ? usage_error("'defaults set delete' requires at least one set ID")
               : answer(cib_edit::delete_default_sets(at.cib, kSection, request.args));
  }

  static constexpr bool kIsForResources = std::string_view(kSection) == "rsc_defaults";
  static constexpr auto kSets = command_table({
      {.names = "create",
       .text = "Create a set of defaults\n"
               "With a rule, the set applies only to matching resources or operations, or only at "
               "certain times.",
       .args = "[id=ID] [score=SCORE] [meta NAME=VALUE…] [rule EXPRESSION]",
       .example =
           kIsForResources
               ? "mainstay resource defaults set create id=sticky meta resource-stickiness=100\n"
                 "mainstay stonith defaults set create id=sticky meta resource-stickiness=100"
               : "mainstay resource op defaults set create id=slow meta timeout=120s\n"
                 "mainstay stonith op defaults set create id=slow meta timeout=120s",
       .run = create},
      {.names = "update",
       .text = "Change a set of defaults\n"
               "An empty VALUE removes the default.",
       .args = "ID [meta] NAME=VALUE…",
       .example =
           kIsForResources
               ? "mainstay resource defaults set update sticky meta resource-stickiness=200\n"
                 "mainstay stonith defaults set update sticky meta resource-stickiness=200"
               : "mainstay resource op defaults set update slow meta timeout=180s\n"
                 "mainstay stonith op defaults set update slow meta timeout=180s",
       .run = update},
      {.names = "delete,remove",
       .text = "Delete sets of defaults",
       .args = "ID…",
       .example = kIsForResources ? "mainstay resource defaults set delete sticky\n"
                                    "mainstay stonith defaults set delete sticky"
                                  : "mainstay resource op defaults set delete slow\n"
                                    "mainstay stonith op defaults set delete slow",
       .run = remove},
  });
  static constexpr auto kVerbs = command_table({
      {.names = "config",
       .text = "Show the defaults",
       .example = kIsForResources ? "mainstay resource defaults config\n"
                                    "mainstay stonith defaults config"
                                  : "mainstay resource op defaults config\n"
                                    "mainstay stonith op defaults config",
       .run = show_or_set},
      {.names = "update",
       .text = "Set defaults that apply without a rule\n"
               "An empty VALUE removes the default.",
       .args = "NAME=VALUE…",
       .example = kIsForResources ? "mainstay resource defaults update resource-stickiness=100\n"
                                    "mainstay stonith defaults update resource-stickiness=100"
                                  : "mainstay resource op defaults update timeout=60s\n"
                                    "mainstay stonith op defaults update timeout=60s",
       .run = show_or_set},
      {.names = "set",
       .text = "Manage sets of defaults",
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
constexpr const char* kFailureSyntax = "[ID] [node=NODE] [operation=NAME [interval=DURATION]]";
constexpr auto kFailcountVerbs = command_table({
    {.names = "show",
     .text = "Show fail counts",
     .args = kFailureSyntax,
     .example = "mainstay resource failcount show Web\n"
                "mainstay stonith failcount show ipmi-node1",
     .run = show_failcounts},
    {.names = "reset",
     .text = "Clear fail counts and failed actions (older form of 'cleanup')",
     .args = "ID [NODE]",
     .example = "mainstay resource failcount reset Web node1\n"
                "mainstay stonith failcount reset ipmi-node1",
     .run = cleanup},
});

Result<CommandResult> utilization(const Snapshot& at, const CommandArgs& request) {
  return show_or_set_attributes(at, request, cib_edit::AttributePlace::Section::capacity);
}

constexpr auto kGroupOptions = std::to_array<OptionSpec>({
    {"--before", "Insert the resources before this member of the group"},
    {"--after", "Insert the resources after this member of the group"},
});

constexpr OptionSpec kSimulate = {
    "--simulate", "Show the effects without changing anything (dry run)", OptionSpec::Kind::flag};
constexpr OptionSpec kBrief = {"--brief",
                               "With --simulate, list only the IDs of the affected resources",
                               OptionSpec::Kind::flag};
constexpr OptionSpec kNoStrict = {
    "--no-strict",
    "In the safety check, allow other resources to move, but not to stop, restart or be demoted",
    OptionSpec::Kind::flag};
constexpr std::array kDisableOptions = {
    OptionSpec{"--safe",
               "Refuse if any other resource would be stopped, restarted, demoted or moved",
               OptionSpec::Kind::flag},
    kSimulate, kBrief, kNoStrict};
constexpr std::array kSafeOptions = {kSimulate, kBrief, kNoStrict};
constexpr std::array kResourceConfigOptions = {kOutputFormat, kShowSecrets};
constexpr std::array kPromoted = {kPromotedOnly};
constexpr std::array kClearOptions = {
    OptionSpec{"--expired", "Remove only constraints whose lifetime has expired",
               OptionSpec::Kind::flag},
    OptionSpec{
        "--master,--promoted",
        "Accepted for compatibility with pcs; the constraints of all roles are always removed",
        OptionSpec::Kind::flag}};
constexpr auto kMonitorSwitch = std::to_array<OptionSpec>(
    {{"--monitor", "Also disable (unmanage) or enable (manage) the monitor operations",
      OptionSpec::Kind::flag}});
constexpr auto kDefaultsOptions = std::to_array<OptionSpec>(
    {kOutputFormat,
     {"--full", "Show rule IDs", OptionSpec::Kind::flag},
     {"--all", "Also show sets whose rule has expired", OptionSpec::Kind::flag},
     {"--no-check-expired,--no-expire-check", "Same as --all", OptionSpec::Kind::flag}});

constexpr auto kStrict = std::to_array<OptionSpec>(
    {{"--full,--strict", "Apply only to the specified resource, not to its whole group or clone",
      OptionSpec::Kind::flag}});
constexpr auto kByOperation = std::to_array<OptionSpec>(
    {{"--full", "Show a separate fail count for each operation", OptionSpec::Kind::flag}});

constexpr auto kRelationOptions = std::to_array<OptionSpec>(
    {{"--full", "Also show constraint IDs and resource types", OptionSpec::Kind::flag}});

constexpr auto kGroupCommands = command_table({
    {.names = "add",
     .text =
         "Add resources to a group\n"
         "The group is created if it does not exist. Its members run on the same node, start in "
         "the listed order and stop in reverse order. New members are added at the end by default.",
     .args = "GROUP RESOURCE [RESOURCE]…",
     .example = "mainstay resource group add web-group VIP Web",
     .run = group_add,
     .options = kGroupOptions,
     .can_wait = true},
    {.names = "list",
     .text = "List groups and their members",
     .example = "mainstay resource group list",
     .run = list_groups},
    {.names = "remove,delete",
     .text = "Remove resources from a group\n"
             "The resources stay configured. Without RESOURCE, all members are removed and the "
             "group is deleted.",
     .args = "GROUP [RESOURCE]…",
     .example = "mainstay resource group remove web-group Web",
     .run = group_remove,
     .can_wait = true},
});

constexpr auto kOperationCommands = command_table({
    {.names = "add",
     .text = "Add an operation to a resource\n"
             "Common options are interval, timeout, on-fail and role.",
     .args = "RESOURCE OPERATION [NAME=VALUE]…",
     .example = "mainstay resource op add Web monitor interval=20s timeout=40s\n"
                "mainstay stonith op add ipmi-node1 monitor interval=120s",
     .run = operation_add,
     .sets = cib::OptionOwner::operation},
    {.names = "replace",
     .text = "Give the operation with this ID a new definition in one change",
     .args = "ID OPERATION [NAME=VALUE]…",
     .example =
         "mainstay resource op replace Web-monitor-interval-20s monitor interval=20s timeout=1min\n"
         "mainstay stonith op replace ipmi-node1-monitor-interval-60s monitor interval=120s",
     .run = operation_replace,
     .sets = cib::OptionOwner::operation},
    {.names = "remove,delete",
     .text = "Remove an operation from a resource\n"
             "Without NAME=VALUE, all operations with that name are removed. The second form takes "
             "the ID of the operation.",
     .args = "RESOURCE OPERATION [NAME=VALUE]…\n"
             "ID",
     .example = "mainstay resource op remove Web monitor interval=20s\n"
                "mainstay stonith op remove ipmi-node1 monitor interval=120s",
     .run = operation_remove},
    {.names = "defaults",
     .text = "Show or set the default options of all operations",
     .args = "[NAME=VALUE]…",
     .example = "mainstay resource op defaults\n"
                "mainstay resource op defaults timeout=60s\n"
                "mainstay stonith op defaults\n"
                "mainstay stonith op defaults timeout=60s",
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

constexpr auto kBundleOptions = std::to_array<OptionSpec>(
    {{"--disabled", "Configure the bundle as disabled", OptionSpec::Kind::flag}});
constexpr auto kBundleCommands = command_table({
    {.names = "create",
     .text = "Add a bundle to the configuration\n"
             "To run a resource inside the containers, use 'resource create … bundle ID'. That "
             "requires the network option ip-range-start or control-port.",
     .args = "ID container [docker|podman|rkt] image=IMAGE [NAME=VALUE]… [network NAME=VALUE…] "
             "[port-map NAME=VALUE…]… [storage-map NAME=VALUE…]… [meta NAME=VALUE…]",
     .example =
         "mainstay resource bundle create web-bundle container podman image=httpd:2.4 replicas=2",
     .run = make_bundle,
     .options = kBundleOptions,
     .can_wait = true},
    {.names = "update",
     .text = "Change the configuration of a bundle\n"
             "An empty VALUE removes the setting.",
     .args = "ID [container NAME=VALUE…] [network NAME=VALUE…] [port-map add NAME=VALUE… | remove "
             "MAP…]… [storage-map add NAME=VALUE… | remove MAP…]… [meta NAME=VALUE…]",
     .example = "mainstay resource bundle update web-bundle container replicas=3",
     .run = change_bundle,
     .can_wait = true},
    {.names = "reset",
     .text = "Replace the configuration of a bundle",
     .args = "ID container image=IMAGE [NAME=VALUE]… [network NAME=VALUE…] [port-map NAME=VALUE…]… "
             "[storage-map NAME=VALUE…]… [meta NAME=VALUE…]",
     .example = "mainstay resource bundle reset web-bundle container image=httpd:2.4",
     .run = restart_bundle,
     .options = kBundleOptions,
     .can_wait = true},
});

constexpr auto kCommonCommands = command_table({
    with_heading(
        "Attributes and operations",
        {.names = "meta",
         .text = "Set the meta attributes of a resource\n"
                 "An empty VALUE removes the attribute.",
         .args = "ID NAME=VALUE…",
         .example = "mainstay resource meta Web migration-threshold=3 failure-timeout=10min\n"
                    "mainstay stonith meta ipmi-node1 failure-timeout=10min",
         .run = meta,
         .can_wait = true,
         .sets = cib::OptionOwner::resource}),
    {.names = "op",
     .text = "Manage the operations of resources, such as monitors",
     .commands = kOperationCommands},
    {.names = "defaults",
     .text = "Show or set the default meta attributes of all resources",
     .args = "[NAME=VALUE]…",
     .example = "mainstay resource defaults\n"
                "mainstay resource defaults resource-stickiness=100\n"
                "mainstay stonith defaults\n"
                "mainstay stonith defaults resource-stickiness=100",
     .run = ResourceDefaults::show_or_set,
     .options = kDefaultsOptions,
     .sets = cib::OptionOwner::resource,
     .verbs = ResourceDefaults::kVerbs},
    with_heading("Failures",
                 {.names = "cleanup",
                  .text = "Clear the fail counts and failed actions of resources\n"
                          "The cluster can then start a resource again on a node where it failed. "
                          "Without arguments, all failures on all nodes are cleared.",
                  .args = kFailureSyntax,
                  .example = "mainstay resource cleanup Web\n"
                             "mainstay resource cleanup Web node=node1\n"
                             "mainstay stonith cleanup ipmi-node1",
                  .run = cleanup,
                  .options = kStrict}),
    {.names = "refresh",
     .text = "Clear the operation history of resources and probe their state again\n"
             "Without arguments, all resources are probed on all nodes. The history of a resource "
             "that may be active on an offline node is kept.",
     .args = "[ID] [node=NODE]",
     .example = "mainstay resource refresh Web\n"
                "mainstay stonith refresh ipmi-node1",
     .run = refresh,
     .options = kStrict},
    {.names = "failcount",
     .text = "Show the fail counts of resources",
     .args = kFailureSyntax,
     .example = "mainstay resource failcount Web\n"
                "mainstay stonith failcount ipmi-node1",
     .run = show_failcounts,
     .options = kByOperation,
     .verbs = kFailcountVerbs},
});

constexpr auto kResourceCommands = command_table({
    with_heading("Restart and move",
                 {.names = "move-with-constraint",
                  .text = "Move a resource by creating a location constraint\n"
                          "Without NODE, the resource is banned from its current node. The "
                          "location constraint applies until you run 'mainstay resource clear' or "
                          "its lifetime expires. DURATION is an ISO 8601 duration, such as PT30M.",
                  .args = "ID [NODE] [lifetime=DURATION]",
                  .example = "mainstay resource move-with-constraint Web node2 lifetime=PT1H",
                  .run = prefer_node,
                  .options = kPromoted,
                  .can_wait = true}),
    {.names = "ban",
     .text = "Prevent a resource from running on a node\n"
             "The default is the node on which the resource runs. The location constraint applies "
             "until you run 'mainstay resource clear' or its lifetime expires. DURATION is an ISO "
             "8601 duration, such as PT30M.",
     .args = "ID [NODE] [lifetime=DURATION]",
     .example = "mainstay resource ban Web node1\n"
                "mainstay resource ban Web node1 lifetime=PT30M",
     .run = ban_resource,
     .options = kPromoted,
     .can_wait = true},
    {.names = "clear",
     .text = "Remove the constraints that a ban or move created\n"
             "Without NODE, the constraints for all nodes are removed.",
     .args = "ID [NODE]",
     .example = "mainstay resource clear Web",
     .run = clear,
     .options = kClearOptions,
     .can_wait = true},
    with_heading("Start, stop and unmanage", {.names = "enable",
                                              .text = "Allow the cluster to start resources",
                                              .args = "ID [ID]…",
                                              .example = "mainstay resource enable Web --wait",
                                              .run = enable,
                                              .can_wait = true}),
    {.names = "disable",
     .text = "Stop resources and keep them stopped\n"
             "This sets target-role to Stopped. Resources that depend on them also stop. Use "
             "'mainstay resource enable' to undo it.",
     .args = "ID [ID]…",
     .example = "mainstay resource disable Web --wait\n"
                "mainstay resource disable VIP --simulate",
     .run = disable,
     .options = kDisableOptions,
     .can_wait = true},
    {.names = "safe-disable",
     .text = "Stop resources only if no other resource is affected\n"
             "This is the same as 'mainstay resource disable --safe'. --force skips the check.",
     .args = "ID [ID]…",
     .example = "mainstay resource safe-disable Web",
     .run = disable_safely,
     .options = kSafeOptions,
     .can_wait = true},
    {.names = "unmanage",
     .text = "Make resources unmanaged\n"
             "The cluster does not start, stop or recover an unmanaged resource. Its monitors keep "
             "running unless you use --monitor.",
     .args = "ID…",
     .example = "mainstay resource unmanage Web",
     .run = unmanage,
     .options = kMonitorSwitch},
    {.names = "manage",
     .text = "Return unmanaged resources to the control of the cluster",
     .args = "ID…",
     .example = "mainstay resource manage Web",
     .run = manage,
     .options = kMonitorSwitch},
    with_heading("Configuration", {.names = "config",
                                   .text = "Show the configuration of resources",
                                   .args = "[ID]…",
                                   .example = "mainstay resource config Web\n"
                                              "mainstay resource config --output-format=cmd",
                                   .run = show_resources,
                                   .options = kResourceConfigOptions}),
    {.names = "show",
     .text = "Show the configuration of resources (older form of 'resource config')",
     .args = "[ID]…",
     .example = "mainstay resource show Web",
     .run = show_resources,
     .options = kShowOptions},
    {.names = "relations",
     .text = "Show the ordering dependencies of a resource, in both directions",
     .args = "ID",
     .example = "mainstay resource relations Web",
     .run = show_relations,
     .options = kRelationOptions},
    {.names = "utilization",
     .text = "Show or set the node capacity that resources require\n"
             "Values are integers. An empty VALUE removes the attribute.",
     .args = "[ID [NAME=VALUE]…]",
     .example = "mainstay resource utilization Web cpu=2 memory=2048",
     .run = utilization},
    with_heading("Clones, groups and bundles",
                 {.names = "group", .text = "Manage resource groups", .commands = kGroupCommands}),
    {.names = "ungroup",
     .text = "Remove resources from a group\n"
             "The resources stay configured. Without RESOURCE, all members are removed and the "
             "group is deleted.",
     .args = "GROUP [RESOURCE]…",
     .example = "mainstay resource ungroup web-group",
     .run = group_remove,
     .can_wait = true},
    {.names = "bundle",
     .text = "Configure bundles (resources in containers)",
     .commands = kBundleCommands},
    {.names = "unclone",
     .text = "Remove the clone and keep the resource or group in it",
     .args = "CLONE|RESOURCE|GROUP",
     .example = "mainstay resource unclone db-clone",
     .run = unclone_resource,
     .can_wait = true},
});

}  // namespace

CommandList common_resource_commands() {
  return kCommonCommands;
}

CommandList resource_edit_commands() {
  return kResourceCommands;
}

}  // namespace mainstay::cli
