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

Words after(const Words& words, std::size_t count) {
  return {words.begin() + static_cast<std::ptrdiff_t>(count), words.end()};
}

Result<CommandResult> enable(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::enable_resources(at.cib, asked.words));
}
/// With --simulate nothing is done, with --safe only what disturbs no other resource.
Result<CommandResult> disable(const Snapshot& at, const CommandArgs& asked) {
  auto change = cib_edit::disable_resources(at.cib, asked.words);
  if (change && asked.has("simulate") && asked.has("brief")) {
    const auto affected = report::others_disturbed(at.cib, change->edits, {}, at.now);
    return affected ? Result<CommandResult>(join(*affected, "\n") + (affected->empty() ? "" : "\n"))
                    : affected.error();
  }
  if (change && asked.has("simulate")) {
    return answer(report::plan_of_change(at.cib, change->edits, at.now));
  }
  if (change && asked.has("safe")) {
    Words meant;
    for (const std::string& id : asked.words) {
      for (const pugi::xml_node primitive :
           cib_edit::primitives_of(cib_edit::find_resource(at.cib, id))) {
        meant.push_back(cib_edit::id_of(primitive));
      }
    }
    const auto others =
        report::others_disturbed(at.cib, change->edits, meant, at.now, !asked.has("no-strict"));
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
Result<CommandResult> disable_safely(const Snapshot& at, const CommandArgs& asked) {
  CommandArgs safe = asked;
  safe.switches["safe"] = "true";
  return disable(at, safe);
}

Result<CommandResult> meta(const Snapshot& at, const CommandArgs& asked) {
  if (asked.words.size() < 2) {
    return usage_error("resource meta wants a resource id and NAME=VALUE");
  }
  const auto values = parse_options(after(asked.words, 1));
  return values ? answer(cib_edit::set_meta(at.cib, {asked.words[0]}, *values))
                : usage_error(values.error().context);
}

Result<CommandResult> manage(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::manage_resources(at.cib, asked.words, asked.has("monitor")));
}
Result<CommandResult> unmanage(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::unmanage_resources(at.cib, asked.words, asked.has("monitor")));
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
Result<CommandResult> place_resource(const Snapshot& at, const CommandArgs& asked, const char* verb,
                                     decltype(cib_edit::ban)& place) {
  constexpr std::string_view kLifetime = "lifetime=";
  Words words;
  std::optional<WallTime> until;
  for (const std::string& word : asked.words) {
    if (!word.starts_with(kLifetime)) {
      words.push_back(word);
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
  if (words.empty() || words.size() > 2) {
    return usage_error(formatted("resource {} wants a resource id and, at choice, a node", verb));
  }
  const auto node = words.size() == 2 ? Result<std::string>(words[1])
                                      : where_it_runs(at, words[0], asked.has("promoted"));
  const cib_edit::BannedRole role =
      asked.has("promoted") ? cib_edit::BannedRole::promoted : cib_edit::BannedRole::any;
  return node ? answer(place(at.cib, words[0], *node, until, role)) : node.error();
}
Result<CommandResult> ban_resource(const Snapshot& at, const CommandArgs& asked) {
  return place_resource(at, asked, "ban", cib_edit::ban);
}
Result<CommandResult> prefer_node(const Snapshot& at, const CommandArgs& asked) {
  const bool has_node = asked.words.size() > 1 && !asked.words[1].starts_with("lifetime=");
  auto placed = place_resource(at, asked, "move-with-constraint",
                               has_node ? cib_edit::prefer : cib_edit::ban);
  if (placed && !has_node) {  // away, and not just down
    auto& expected = std::get<CibChange>(*placed).expected;
    expected.push_back({expected.front().resource, cib_edit::Expectation::Kind::runs});
  }
  return placed;
}

Result<CommandResult> clear(const Snapshot& at, const CommandArgs& asked) {
  const Words& words = asked.words;
  return words.empty() || words.size() > 2
             ? usage_error("resource clear wants a resource id and, at choice, a node")
             : answer(cib_edit::clear_bans(
                   at.cib, words[0], words.size() == 2 ? words[1] : "",
                   asked.has("expired") ? std::optional(at.now) : std::nullopt));
}

Result<CommandResult> forget(const Snapshot& at, const CommandArgs& asked, cib_edit::Forget what) {
  const auto which = cib_edit::parse_failures(asked.words);
  return which ? answer(cib_edit::forget_history(at.cib, *which, what, asked.has("strict")))
               : which.error();
}
Result<CommandResult> cleanup(const Snapshot& at, const CommandArgs& asked) {
  return forget(at, asked, cib_edit::Forget::failures);
}
Result<CommandResult> refresh(const Snapshot& at, const CommandArgs& asked) {
  return forget(at, asked, cib_edit::Forget::all);
}

Result<CommandResult> show_resources(const Snapshot& at, const CommandArgs& asked) {
  const Words all = report::top_level_ids(at.cib);
  return in_format(
      asked,
      {.text =
           [&] {
             return asked.words.empty() && all.empty()
                        ? Result<std::string>("")
                        : report::resource_config_text(at.cib,
                                                       asked.words.empty() ? all : asked.words);
           },
       .commands = [&] { return report::resource_commands_text(at.cib, asked.words); },
       .json = [&] { return report::resources_json(at, report::Which::resources, asked.words); }});
}

Result<CommandResult> show_relations(const Snapshot& at, const CommandArgs& asked) {
  return asked.words.size() == 1
             ? answer(report::relations_text(at.cib, asked.words[0], asked.has("full")))
             : usage_error("resource relations wants a resource id");
}

Result<CommandResult> group_add(const Snapshot& at, const CommandArgs& asked) {
  return asked.words.size() < 2
             ? usage_error("resource group add wants a group id and resource ids")
             : answer(cib_edit::add_to_group(at.cib, asked.words[0], after(asked.words, 1),
                                             asked.value_of("before"), asked.value_of("after")));
}

Result<CommandResult> group_remove(const Snapshot& at, const CommandArgs& asked) {
  return asked.words.empty()
             ? usage_error(
                   "resource group remove wants a group "
                   "id and, at choice, resource ids")
             : answer(cib_edit::remove_from_group(at.cib, asked.words[0], after(asked.words, 1)));
}

Result<CommandResult> unclone_resource(const Snapshot& at, const CommandArgs& asked) {
  return asked.words.size() == 1 ? answer(cib_edit::unclone(at.cib, asked.words[0]))
                                 : usage_error(
                                       "resource unclone wants the id of "
                                       "a clone or of what is in it");
}

/// "RESOURCE OPERATION [NAME=VALUE]…".
struct NamedOperation {
  std::string resource;
  cib_edit::OperationArguments operation;
};

Result<NamedOperation> read_operation(const Words& words) {
  if (words.size() < 2) {
    return usage_error("wants a resource id, an operation and NAME=VALUE");
  }
  const auto options = parse_options(after(words, 2));
  return options ? Result<NamedOperation>(NamedOperation{words[0], {words[1], *options}})
                 : usage_error(options.error().context);
}
Result<CommandResult> operation_add(const Snapshot& at, const CommandArgs& asked) {
  const auto named = read_operation(asked.words);
  return named ? answer(cib_edit::add_operation(at.cib, named->resource, named->operation,
                                                asked.force))
               : named.error();
}
Result<CommandResult> operation_remove(const Snapshot& at, const CommandArgs& asked) {
  if (asked.words.size() == 1) {
    return answer(cib_edit::remove_operation(at.cib, asked.words[0]));
  }
  const auto named = read_operation(asked.words);
  return named ? answer(cib_edit::remove_operation(at.cib, named->resource, named->operation))
               : named.error();
}

/// What `resource defaults` and `resource op defaults` do, each for its section.
template <const char* const& kSection>
struct Defaults {
  /// Without values they are shown.
  static Result<CommandResult> show_or_set(const Snapshot& at, const CommandArgs& asked) {
    const auto values = parse_options(asked.words);
    if (!values) {
      return usage_error(values.error().context);
    }
    return values->empty()
               ? in_format(
                     asked,
                     {.text =
                          [&] {
                            return report::defaults_text(
                                at, kSection, asked.has("full"),
                                asked.has("all") || asked.has("no-expire-check"));
                          },
                      .commands = [&] { return report::default_commands_text(at.cib, kSection); },
                      .json = [&] { return report::defaults_json(at, kSection); }})
               : answer(cib_edit::set_defaults(at.cib, kSection, *values));
  }
  static Result<CommandResult> create(const Snapshot& at, const CommandArgs& asked) {
    return answer(cib_edit::create_default_set(at.cib, kSection, asked.words));
  }
  static Result<CommandResult> update(const Snapshot& at, const CommandArgs& asked) {
    return answer(cib_edit::update_default_set(at.cib, kSection, asked.words));
  }
  static Result<CommandResult> remove(const Snapshot& at, const CommandArgs& asked) {
    return asked.words.empty()
               ? usage_error("the ids of which sets?")
               : answer(cib_edit::delete_default_sets(at.cib, kSection, asked.words));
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
       .words = "create|update|delete …",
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

Result<CommandResult> show_failcounts(const Snapshot& at, const CommandArgs& asked) {
  const auto which = cib_edit::parse_failures(asked.words);
  return which ? answer(report::failcount_text(at.cib, at.now, *which, asked.has("full")))
               : which.error();
}
constexpr const char* kFailureWords = "[ID] [node=NODE] [operation=NAME [interval=DURATION]]";
constexpr auto kFailcountVerbs = command_table({
    {"show", "Show them", kFailureWords, show_failcounts},
    {"reset", "The older name of cleanup", "ID [NODE]", cleanup},
});

Result<CommandResult> utilization(const Snapshot& at, const CommandArgs& asked) {
  return show_or_set_attributes(at, asked, cib_edit::AttributePlace::Section::capacity);
}

constexpr auto kGroupSwitches = std::to_array<OptionSpec>({
    {"--before", "In front of this member"},
    {"--after", "Behind this member"},
});

constexpr OptionSpec kSimulate = {"--simulate", "Show what would happen, and do nothing",
                                  OptionSpec::Kind::flag};
constexpr OptionSpec kBrief = {"--brief", "With --simulate: only names of resources",
                               OptionSpec::Kind::flag};
constexpr OptionSpec kNoStrict = {"--no-strict", "Others may be moved, not stopped",
                                  OptionSpec::Kind::flag};
constexpr std::array kDisableSwitches = {
    OptionSpec{"--safe", "Only if no other resource is disturbed by it", OptionSpec::Kind::flag},
    kSimulate, kBrief, kNoStrict};
constexpr std::array kSafeSwitches = {kSimulate, kBrief, kNoStrict};
constexpr std::array kPromoted = {kPromotedOnly};
constexpr std::array kClearSwitches = {
    OptionSpec{"--expired", "Only what has outlived its lifetime", OptionSpec::Kind::flag},
    OptionSpec{"--master,--promoted", "Those of all roles are removed anyhow",
               OptionSpec::Kind::flag}};
constexpr auto kMonitorSwitch = std::to_array<OptionSpec>(
    {{"--monitor", "Switch their monitors, too", OptionSpec::Kind::flag}});
constexpr auto kDefaultsSwitches = std::to_array<OptionSpec>(
    {kOutputFormat,
     {"--full", "Show ids of rules", OptionSpec::Kind::flag},
     {"--all", "Those whose time is over, too", OptionSpec::Kind::flag},
     {"--no-check-expired,--no-expire-check", "The same, unmarked", OptionSpec::Kind::flag}});

constexpr auto kStrict = std::to_array<OptionSpec>(
    {{"--full,--strict", "Only what is named, not its group or clone", OptionSpec::Kind::flag}});
constexpr auto kByOperation =
    std::to_array<OptionSpec>({{"--full", "For each operation", OptionSpec::Kind::flag}});

constexpr auto kRelationSwitches = std::to_array<OptionSpec>(
    {{"--full", "With the ids of constraints and the kinds of resources", OptionSpec::Kind::flag}});

constexpr auto kGroupCommands = command_table({
    {"add", "Put resources into a group", "GROUP RESOURCE [RESOURCE]…", group_add, kGroupSwitches,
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
     .words = "RESOURCE OPERATION [NAME=VALUE]… (interval=, timeout=, on-fail=, role=)",
     .run = operation_add,
     .sets = cib::OptionOwner::operation},
    {"remove,delete", "Remove an operation", "RESOURCE OPERATION [NAME=VALUE]… | ID",
     operation_remove},
    {.names = "defaults",
     .text = "Show or set defaults of all operations",
     .words = "[update] [NAME=VALUE]… | set create|update|delete …",
     .run = OperationDefaults::show_or_set,
     .switches = kDefaultsSwitches,
     .sets = cib::OptionOwner::operation,
     .verbs = OperationDefaults::kVerbs},
});

Result<CommandResult> make_bundle(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::create_bundle(at.cib, asked.words, asked.has("disabled"), asked.force));
}
Result<CommandResult> change_bundle(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::update_bundle(at.cib, asked.words, asked.force));
}
Result<CommandResult> begin_bundle_anew(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::reset_bundle(at.cib, asked.words, asked.has("disabled"), asked.force));
}

constexpr auto kBundleSwitches =
    std::to_array<OptionSpec>({{"--disabled", "Do not start it", OptionSpec::Kind::flag}});
constexpr auto kBundleCommands = command_table({
    {"create", "Configure containers for a resource",
     "ID container [docker|podman|rkt] image=IMAGE [NAME=VALUE]… [network NAME=VALUE…] "
     "[port-map NAME=VALUE…]… [storage-map NAME=VALUE…]… [meta NAME=VALUE…]",
     make_bundle, kBundleSwitches, true},
    {"update",
     "Change them; an empty VALUE removes",
     "ID [container NAME=VALUE…] [network NAME=VALUE…] [port-map add NAME=VALUE… | remove MAP…]… "
     "[storage-map add NAME=VALUE… | remove MAP…]… [meta NAME=VALUE…]",
     change_bundle,
     {},
     true},
    {"reset", "Configure them anew", "ID container image=IMAGE …, as of create", begin_bundle_anew,
     kBundleSwitches, true},
});

constexpr auto kCommonCommands = command_table({
    {"cleanup", "Forget failures", kFailureWords, cleanup, kStrict},
    {"refresh", "Forget the history and look again", "[ID] [node=NODE]", refresh, kStrict},
    {.names = "failcount",
     .text = "Show how often resources have failed",
     .words = kFailureWords,
     .run = show_failcounts,
     .switches = kByOperation,
     .verbs = kFailcountVerbs},
    {.names = "meta",
     .text = "Set meta attributes",
     .words = "ID NAME=VALUE…; an empty VALUE removes",
     .run = meta,
     .can_wait = true,
     .sets = cib::OptionOwner::resource},
    {.names = "op", .text = "Operations of a resource", .commands = kOperationCommands},
    {.names = "defaults",
     .text = "Show or set meta attributes of all resources",
     .words = "[update] [NAME=VALUE]… | set create|update|delete …",
     .run = ResourceDefaults::show_or_set,
     .switches = kDefaultsSwitches,
     .sets = cib::OptionOwner::resource,
     .verbs = ResourceDefaults::kVerbs},
});

constexpr auto kResourceCommands = command_table({
    {.names = "enable",
     .text = "Let the cluster start resources",
     .words = "ID [ID]…",
     .run = enable,
     .can_wait = true},
    {.names = "disable",
     .text = "Stop resources and keep them stopped",
     .words = "ID [ID]…",
     .run = disable,
     .switches = kDisableSwitches,
     .can_wait = true},
    {.names = "safe-disable",
     .text = "The same, if no other resource is disturbed by it",
     .words = "ID [ID]…",
     .run = disable_safely,
     .switches = kSafeSwitches,
     .can_wait = true},
    {.names = "move-with-constraint",
     .text = "Move a resource and leave the constraint that does it",
     .words = "ID [NODE] [lifetime=DURATION]",
     .run = prefer_node,
     .switches = kPromoted,
     .can_wait = true},
    {.names = "ban",
     .text = "Keep a resource off a node",
     .words = "ID [NODE] [lifetime=DURATION]",
     .run = ban_resource,
     .switches = kPromoted,
     .can_wait = true},
    {.names = "clear",
     .text = "Remove what ban and move left",
     .words = "ID [NODE]",
     .run = clear,
     .switches = kClearSwitches,
     .can_wait = true},
    {"config", "Show how resources are configured", "[ID]…", show_resources, kFormatSwitches},
    {"show", "The older name of config", "[ID]…", show_resources, kShowSwitches},
    {"relations", "Show what a resource waits for, and what waits for it", "ID", show_relations,
     kRelationSwitches},
    {"unmanage", "Leave resources alone, whatever they do", "ID…", unmanage, kMonitorSwitch},
    {"manage", "Manage resources again", "ID…", manage, kMonitorSwitch},
    {.names = "group", .text = "Groups of resources", .commands = kGroupCommands},
    {.names = "bundle", .text = "Resources in containers", .commands = kBundleCommands},
    {.names = "ungroup",
     .text = "Take resources (or all) out of a group",
     .words = "GROUP [RESOURCE]…",
     .run = group_remove,
     .can_wait = true},
    {.names = "unclone",
     .text = "Run it once again",
     .words = "CLONE|RESOURCE|GROUP",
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
