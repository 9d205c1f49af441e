// SPDX-License-Identifier: Apache-2.0
// `mainstay constraint …`.
#include <array>

#include "core/cib_edit/constraints.h"
#include "core/cib_edit/locations.h"
#include "core/cib_edit/resource_sets.h"
#include "core/cli/commands/formats.h"
#include "core/cli/commands/groups.h"
#include "core/report/config/config_json.h"
#include "core/report/config/constraint_commands.h"
#include "core/report/config/constraint_text.h"

namespace mainstay::cli {
namespace {

/// Those with the tag, or all, where `text` is what people read.
Result<CommandResult> show(const Snapshot& at, const CommandArgs& request, const char* tag,
                           const Formats::Text& text) {
  return in_format(request,
                   {.text = text,
                    .commands = [&] { return report::constraint_commands_text(at.cib, tag); },
                    .json = [&] { return report::constraints_json(at, tag); }});
}

report::Shown shown(const Snapshot& at, const CommandArgs& request) {
  return {.full = request.has("full"), .expired = request.has("all"), .now = at.now};
}
Result<CommandResult> show_constraints(const Snapshot& at, const CommandArgs& request) {
  return show(at, request, "", [&] { return report::constraint_text(at.cib, shown(at, request)); });
}
Result<CommandResult> show_references(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty()
             ? usage_error("constraint ref wants resource ids")
             : Result<CommandResult>(report::references_text(at.cib, request.args));
}
Result<CommandResult> remove_constraints(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty() ? usage_error("constraint delete wants constraint ids")
                              : answer(cib_edit::delete_constraints(at.cib, request.args));
}
Result<CommandResult> remove_locations(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty()
             ? usage_error("constraint location delete wants constraint ids")
             : answer(cib_edit::delete_constraints(at.cib, request.args, "rsc_location"));
}

Result<CommandResult> remove_rules(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty() ? usage_error("constraint rule remove wants ids of rules")
                              : answer(cib_edit::delete_rules(at.cib, request.args));
}

/// "[resources [ID]…]", "nodes [NODE]…".
Result<CommandResult> show_locations(const Snapshot& at, const CommandArgs& request) {
  const bool has_kind =
      !request.args.empty() && (request.args[0] == "nodes" || request.args[0] == "resources");
  return show(at, request, "rsc_location", [&] {
    return report::location_text(
        at.cib, shown(at, request), has_kind && request.args[0] == "nodes",
        Strings(request.args.begin() + (has_kind ? 1 : 0), request.args.end()));
  });
}
Result<CommandResult> make_location(const Snapshot& at, const CommandArgs& request) {
  if (request.args.empty()) {
    return show_locations(at, request);
  }
  const bool is_rule = request.args.size() > 1 && request.args[1] == "rule";
  return answer(is_rule ? cib_edit::add_location_rule(at.cib, request.args, request.force)
                        : cib_edit::add_location(at.cib, request.args, request.force));
}
Result<CommandResult> make_named_location(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_location_with_id(at.cib, request.args, request.force));
}
Result<CommandResult> make_rule(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_rule_to_location(at.cib, request.args));
}

Result<CommandResult> show_orders(const Snapshot& at, const CommandArgs& request) {
  return show(at, request, "rsc_order",
              [&] { return report::order_text(at.cib, request.has("full")); });
}
Result<CommandResult> make_order(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty() ? show_orders(at, request)
                              : answer(cib_edit::add_order(at.cib, request.args, request.force));
}
Result<CommandResult> make_order_set(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_resource_sets(at.cib, "rsc_order", request.args, request.force));
}
Result<CommandResult> remove_orders(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty() ? usage_error("constraint order remove wants resource ids")
                              : answer(cib_edit::delete_orders(at.cib, request.args));
}

Result<CommandResult> show_colocations(const Snapshot& at, const CommandArgs& request) {
  return show(at, request, "rsc_colocation",
              [&] { return report::colocation_text(at.cib, request.has("full")); });
}
Result<CommandResult> make_colocation(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_colocation(at.cib, request.args, request.force));
}
Result<CommandResult> show_or_make_colocation(const Snapshot& at, const CommandArgs& request) {
  return (request.args.empty() ? show_colocations : make_colocation)(at, request);
}
Result<CommandResult> make_colocation_set(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_resource_sets(at.cib, "rsc_colocation", request.args, request.force));
}
Result<CommandResult> remove_colocations(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() != 2
             ? usage_error("constraint colocation remove wants two resource ids")
             : answer(cib_edit::delete_colocations(at.cib, request.args[0], request.args[1]));
}

Result<CommandResult> show_tickets(const Snapshot& at, const CommandArgs& request) {
  return show(at, request, "rsc_ticket",
              [&] { return report::ticket_text(at.cib, request.has("full")); });
}
Result<CommandResult> make_ticket(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_ticket(at.cib, request.args, request.force));
}
Result<CommandResult> make_ticket_set(const Snapshot& at, const CommandArgs& request) {
  return answer(cib_edit::add_resource_sets(at.cib, "rsc_ticket", request.args, request.force));
}
Result<CommandResult> remove_tickets(const Snapshot& at, const CommandArgs& request) {
  return request.args.size() != 2
             ? usage_error("constraint ticket remove wants TICKET RESOURCE")
             : answer(cib_edit::delete_tickets(at.cib, request.args[0], request.args[1]));
}

constexpr auto kFull =
    std::to_array<OptionSpec>({{"--full", "Show constraint ids", OptionSpec::Kind::flag},
                               {"--all", "Those whose time is over, too", OptionSpec::Kind::flag},
                               kOutputFormat});

constexpr const char* kSetWords =
    "RESOURCE… [sequential=true|false] [require-all=true|false] [action=ACTION] [role=ROLE] "
    "[set RESOURCE…]… [setoptions NAME=VALUE…]";
constexpr auto kLocationVerbs = command_table({
    {"config,show", "Show location constraints", "[resources [ID]…] | nodes [NODE]…",
     show_locations},
    {"add", "Create one with an id",
     "ID RESOURCE NODE SCORE [resource-discovery=always|never|exclusive]", make_named_location},
    {"remove,delete", "Delete constraints", "ID…", remove_locations},
});
constexpr auto kOrderVerbs = command_table({
    {"config,show", "Show ordering constraints", "", show_orders},
    {"set", "Order sets of resources", kSetWords, make_order_set},
    {"remove,delete", "Take resources out of all orderings", "RESOURCE…", remove_orders},
});
constexpr auto kColocationVerbs = command_table({
    {"config,show", "Show colocation constraints", "", show_colocations},
    {"add", "Create one", "[ROLE] RESOURCE with [ROLE] RESOURCE [SCORE] [id=ID]", make_colocation},
    {"set", "Colocate sets of resources", kSetWords, make_colocation_set},
    {"remove,delete", "Delete those between two resources", "RESOURCE RESOURCE",
     remove_colocations},
});
constexpr auto kTicketCommands = command_table({
    {"config,show", "Show ticket constraints", "", show_tickets, kFull},
    {"add", "Let a resource run only with a ticket",
     "TICKET [ROLE] RESOURCE [loss-policy=fence|stop|freeze|demote] [id=ID]", make_ticket},
    {"set", "The same for sets of resources", kSetWords, make_ticket_set},
    {"remove,delete", "Take a resource off a ticket", "TICKET RESOURCE", remove_tickets},
});
constexpr auto kRuleCommands = command_table({
    {"add", "Add a rule to a location constraint",
     "CONSTRAINT [id=ID] [role=ROLE] [score=SCORE|score-attribute=ATTRIBUTE] EXPRESSION, which is: "
     "defined|not_defined ATTRIBUTE | ATTRIBUTE lt|gt|lte|gte|eq|ne "
     "[string|integer|number|version] VALUE | date gt|lt DATE | date in_range [DATE] to "
     "DATE|duration PART=N… | date-spec PART=RANGE… | several joined by and, or, ( )",
     make_rule},
    {"remove,delete", "Delete rules; a constraint without any goes, too", "ID…", remove_rules},
});

constexpr auto kConstraintCommands = command_table({
    {"config,show,list", "Show all constraints", "", show_constraints, kFull},
    {.names = "location",
     .text = "Where a resource may run",
     .args = "RESOURCE prefers|avoids NODE[=SCORE] [NODE[=SCORE]]… | RESOURCE rule [id=ID] "
             "[constraint-id=ID] [role=ROLE] [resource-discovery=…] "
             "[score=SCORE|score-attribute=ATTRIBUTE] EXPRESSION. RESOURCE may be regexp%PATTERN",
     .run = make_location,
     .options = kFull,
     .verbs = kLocationVerbs},
    {.names = "order",
     .text = "Which resource acts first",
     .args = "[ACTION] RESOURCE then [ACTION] RESOURCE [kind=Optional|Mandatory|Serialize] "
             "[symmetrical=true|false] [require-all=true|false] [id=ID]; ACTION is start, stop, "
             "promote or demote",
     .run = make_order,
     .options = kFull,
     .verbs = kOrderVerbs},
    {.names = "colocation",
     .text = "Which resources run together",
     .args = "[ROLE] RESOURCE with [ROLE] RESOURCE [SCORE] [id=ID]",
     .run = show_or_make_colocation,
     .options = kFull,
     .verbs = kColocationVerbs},
    {.names = "ticket",
     .text = "Which resources need a ticket of a multi-site cluster",
     .run = show_tickets,
     .options = kFull,
     .commands = kTicketCommands},
    {.names = "rule", .text = "Rules of location constraints", .commands = kRuleCommands},
    {"ref", "Show which constraints name resources", "RESOURCE…", show_references},
    {"delete,remove", "Delete constraints", "ID [ID]…", remove_constraints},
});

}  // namespace

Command constraint_command() {
  return {.names = "constraint",
          .text = "Manage resource constraints",
          .run = show_constraints,
          .options = kFull,
          .commands = kConstraintCommands};
}

}  // namespace mainstay::cli
