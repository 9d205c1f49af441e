// SPDX-License-Identifier: Apache-2.0
// `mainstay constraint …`.
#include <array>

#include "core/cib_edit/constraints.h"
#include "core/cib_edit/locations.h"
#include "core/cib_edit/redefinition.h"
#include "core/cib_edit/resource_sets.h"
#include "core/commands/commands.h"
#include "core/commands/formats.h"
#include "core/commands/groups.h"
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
             ? usage_error("'constraint ref' requires at least one resource ID")
             : Result<CommandResult>(report::references_text(at.cib, request.args));
}
Result<CommandResult> remove_constraints(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty()
             ? usage_error("'constraint delete' requires at least one constraint ID")
             : answer(cib_edit::delete_constraints(at.cib, request.args));
}
Result<CommandResult> remove_locations(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty()
             ? usage_error("'constraint location delete' requires at least one constraint ID")
             : answer(cib_edit::delete_constraints(at.cib, request.args, "rsc_location"));
}

Result<CommandResult> remove_rules(const Snapshot& at, const CommandArgs& request) {
  return request.args.empty()
             ? usage_error("'constraint rule remove' requires at least one rule ID")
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
  return request.args.empty()
             ? usage_error("'constraint order remove' requires at least one resource ID")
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
             ? usage_error("'constraint colocation remove' requires two resource IDs")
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
             ? usage_error("'constraint ticket remove' requires a ticket and a resource ID")
             : answer(cib_edit::delete_tickets(at.cib, request.args[0], request.args[1]));
}

Result<CommandResult> replace_constraint(const Snapshot& at, const CommandArgs& request) {
  const Strings& args = request.args;
  const bool is_ticket =
      args.size() > 3 && args[1] == "ticket" && cib::is_one_of(args[2], {"add", "set"});
  if (args.size() <= 3 ||
      !(is_ticket || cib::is_one_of(args[1], {"location", "order", "colocation"}))) {
    return usage_error("'constraint replace' requires a constraint ID and its new definition");
  }
  CommandArgs definition{{args.begin() + (is_ticket ? 3 : 2), args.end()}, {}, request.force};
  const Strings path =
      is_ticket ? Strings{"constraint", args[1], args[2]} : Strings{"constraint", args[1]};
  const Command& command =
      is_ticket ? command_at(path) : choose_verb(command_at(path), definition.args);
  const auto create = [&](const cib::Document& without) -> Result<CibChange> {
    auto result = command.run.pure({.cib = without, .now = at.now}, definition);
    if (!result) {
      return result.error();
    }
    auto* const change = std::get_if<CibChange>(&*result);
    return change == nullptr ? CibChange{} : std::move(*change);
  };
  return answer(cib_edit::redefine(at.cib, "rsc_" + args[1], args[0], create));
}

constexpr auto kFull =
    std::to_array<OptionSpec>({{"--full", "Show constraint IDs", OptionSpec::Kind::flag},
                               {"--all", "Also show expired constraints", OptionSpec::Kind::flag},
                               kOutputFormat});

constexpr const char* kSetSyntax =
    "RESOURCE… [sequential=true|false] [require-all=true|false] [action=ACTION] [role=ROLE] "
    "[set RESOURCE…]… [setoptions NAME=VALUE…]";
constexpr auto kLocationVerbs = command_table({
    {.names = "config,show",
     .text = "Show location constraints, by resource or by node",
     .args = "[resources [ID]…]\n"
             "nodes [NODE]…",
     .example = "mainstay constraint location config\n"
                "mainstay constraint location config nodes node1",
     .run = show_locations},
    {.names = "add",
     .text = "Create a location constraint with a given ID",
     .args =
         "ID RESOURCE NODE [[score=]SCORE] [role=ROLE] [resource-discovery=always|never|exclusive]",
     .example = "mainstay constraint location add web-on-node1 Web node1 100",
     .run = make_named_location},
    {.names = "remove,delete",
     .text = "Delete location constraints by ID",
     .args = "ID…",
     .example = "mainstay constraint location remove web-on-node1",
     .run = remove_locations},
});
constexpr auto kOrderVerbs = command_table({
    {.names = "config,show",
     .text = "Show ordering constraints",
     .example = "mainstay constraint order config",
     .run = show_orders},
    {.names = "set",
     .text = "Create an ordering constraint between resource sets\n"
             "Each further 'set' begins another resource set. Options after 'setoptions' apply to "
             "the whole constraint.",
     .args = kSetSyntax,
     .example = "mainstay constraint order set VIP db-clone sequential=false set Web",
     .run = make_order_set},
    {.names = "remove,delete",
     .text = "Remove resources from all ordering constraints",
     .args = "RESOURCE…",
     .example = "mainstay constraint order remove Web",
     .run = remove_orders},
});
constexpr auto kColocationVerbs = command_table({
    {.names = "config,show",
     .text = "Show colocation constraints",
     .example = "mainstay constraint colocation config",
     .run = show_colocations},
    {.names = "add",
     .text = "Create a colocation constraint\n"
             "The first resource is placed relative to the second. SCORE defaults to INFINITY, "
             "which makes the colocation mandatory. A negative score keeps the resources apart.",
     .args = "[ROLE] RESOURCE with [ROLE] RESOURCE [SCORE] [id=ID]",
     .example = "mainstay constraint colocation add Web with VIP\n"
                "mainstay constraint colocation add VIP with Promoted db-clone",
     .run = make_colocation},
    {.names = "set",
     .text = "Create a colocation constraint between resource sets\n"
             "Each further 'set' begins another resource set. Options after 'setoptions' apply to "
             "the whole constraint.",
     .args = kSetSyntax,
     .example = "mainstay constraint colocation set VIP Web setoptions score=INFINITY",
     .run = make_colocation_set},
    {.names = "remove,delete",
     .text = "Delete the colocation constraints between two resources",
     .args = "RESOURCE RESOURCE",
     .example = "mainstay constraint colocation remove Web VIP",
     .run = remove_colocations},
});
constexpr auto kTicketCommands = command_table({
    {.names = "config,show",
     .text = "Show ticket constraints",
     .example = "mainstay constraint ticket config",
     .run = show_tickets,
     .options = kFull},
    {.names = "add",
     .text = "Allow a resource to run only while this site holds a ticket\n"
             "loss-policy sets what happens to the resource when the ticket is revoked.",
     .args = "TICKET [ROLE] RESOURCE [loss-policy=fence|stop|freeze|demote] [id=ID]",
     .example = "mainstay constraint ticket add web-ticket Web loss-policy=stop",
     .run = make_ticket},
    {.names = "set",
     .text = "Create a ticket constraint for resource sets\n"
             "Each further 'set' begins another resource set. Options after 'setoptions' apply to "
             "the whole constraint and must include ticket=TICKET.",
     .args = kSetSyntax,
     .example = "mainstay constraint ticket set VIP Web setoptions ticket=web-ticket",
     .run = make_ticket_set},
    {.names = "remove,delete",
     .text = "Remove a resource from the constraints of a ticket",
     .args = "TICKET RESOURCE",
     .example = "mainstay constraint ticket remove web-ticket Web",
     .run = remove_tickets},
});
constexpr auto kRuleCommands = command_table({
    {.names = "add",
     .text = "Add a rule to a location constraint\n"
             "EXPRESSION has one of the following forms. Combine expressions with 'and', 'or' and "
             "parentheses.\n"
             "defined|not_defined ATTRIBUTE\n"
             "ATTRIBUTE lt|gt|lte|gte|eq|ne [string|integer|number|version] VALUE\n"
             "date gt|lt DATE\n"
             "date in_range [DATE] to DATE\n"
             "date in_range DATE to duration PART=N…\n"
             "date-spec PART=RANGE…\n"
             "PART is seconds, minutes, hours, weeks, months or years. A duration may also have "
             "days, and a "
             "date-spec weekdays, monthdays, yeardays or weekyears.",
     .args = "CONSTRAINT [id=ID] [role=ROLE] [score=SCORE|score-attribute=ATTRIBUTE] EXPRESSION",
     .example = "mainstay constraint rule add web-on-node1 id=web-rack score=100 rack eq 1",
     .run = make_rule},
    {.names = "remove,delete",
     .text = "Delete rules from location constraints\n"
             "A constraint is deleted together with its last rule.",
     .args = "ID…",
     .example = "mainstay constraint rule remove web-rack",
     .run = remove_rules},
});

constexpr auto kConstraintCommands = command_table({
    {.names = "config,show,list",
     .text = "Show all constraints",
     .example = "mainstay constraint config --full",
     .run = show_constraints,
     .options = kFull},
    {.names = "location",
     .text = "Manage location constraints: the nodes on which a resource runs\n"
             "SCORE defaults to INFINITY. RESOURCE can be regexp%PATTERN to match several "
             "resources. For the syntax of EXPRESSION, see 'mainstay constraint rule add --help'. "
             "Without arguments, the location constraints are shown.",
     .args = "RESOURCE prefers|avoids NODE[=SCORE] [NODE[=SCORE]]…\n"
             "RESOURCE rule [id=ID] [constraint-id=ID] [role=ROLE] "
             "[resource-discovery=always|never|exclusive] [score=SCORE|score-attribute=ATTRIBUTE] "
             "EXPRESSION",
     .example = "mainstay constraint location Web prefers node1=100\n"
                "mainstay constraint location Web avoids node3\n"
                "mainstay constraint location Web rule score=-INFINITY not_defined rack",
     .run = make_location,
     .options = kFull,
     .verbs = kLocationVerbs},
    {.names = "order",
     .text = "Manage ordering constraints: the order in which resources start and stop\n"
             "ACTION is start (default), stop, promote or demote. Without arguments, the ordering "
             "constraints are shown.",
     .args = "[ACTION] RESOURCE then [ACTION] RESOURCE [kind=Optional|Mandatory|Serialize] "
             "[symmetrical=true|false] [require-all=true|false] [id=ID]",
     .example = "mainstay constraint order VIP then Web\n"
                "mainstay constraint order promote db-clone then start Web",
     .run = make_order,
     .options = kFull,
     .verbs = kOrderVerbs},
    {.names = "colocation",
     .text = "Manage colocation constraints: resources that run on the same node\n"
             "The first resource is placed relative to the second. SCORE defaults to INFINITY, "
             "which makes the colocation mandatory. A negative score keeps the resources apart. "
             "Without arguments, the colocation constraints are shown.",
     .args = "[ROLE] RESOURCE with [ROLE] RESOURCE [SCORE] [id=ID]",
     .example = "mainstay constraint colocation Web with VIP",
     .run = show_or_make_colocation,
     .options = kFull,
     .verbs = kColocationVerbs},
    {.names = "ticket",
     .text = "Manage ticket constraints of a multi-site cluster",
     .example = "mainstay constraint ticket",
     .run = show_tickets,
     .options = kFull,
     .commands = kTicketCommands},
    {.names = "rule",
     .text = "Manage the rules of location constraints",
     .commands = kRuleCommands},
    {.names = "replace",
     .text = "Give a constraint a new definition in one change\n"
             "The arguments after ID are those of the command that creates such a constraint. The "
             "constraint keeps its ID and its type.",
     .args = "ID location|order|colocation|ticket ARGUMENT…",
     .example =
         "mainstay constraint replace order-VIP-Web-mandatory order VIP then Web kind=Optional",
     .run = replace_constraint},
    {.names = "ref",
     .text = "Show the constraints that refer to resources",
     .args = "RESOURCE…",
     .example = "mainstay constraint ref Web",
     .run = show_references},
    {.names = "delete,remove",
     .text = "Delete constraints by ID\n"
             "'mainstay constraint --full' shows the IDs.",
     .args = "ID [ID]…",
     .example = "mainstay constraint delete order-VIP-Web-mandatory",
     .run = remove_constraints},
});

}  // namespace

Command constraint_command() {
  return {.names = "constraint",
          .text = "Manage resource constraints",
          .example = "mainstay constraint --full",
          .run = show_constraints,
          .options = kFull,
          .commands = kConstraintCommands};
}

}  // namespace mainstay::cli
