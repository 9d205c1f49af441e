// SPDX-License-Identifier: Apache-2.0
// crm_ticket: what is known of tickets, which constraints they have, and their change, which is
// mostly Booth's.
#include <string>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/print.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/tickets.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"
#include "core/report/status/history_view.h"

namespace mainstay::cli::crm {
namespace {

struct TicketOptions {
  std::string ticket;
  std::string attribute;
  std::string fallback;
  bool info = false;
  bool details = false;
  bool ids = false;
  bool xml = false;
  bool constraints = false;
  bool forget = false;
  bool force = false;
  Options values;  ///< empty: removed
  Strings names;   ///< of -S, each with its -v
  Strings given;

  bool changes() const { return forget || !values.empty() || !names.empty(); }
};

pugi::xml_node states_of(const Snapshot& snapshot) {
  return snapshot.cib.root().child("status").child("tickets");
}

pugi::xml_node state_of(const Snapshot& snapshot, const std::string& ticket) {
  return states_of(snapshot).find_child_by_attribute("ticket_state", "id", ticket.c_str());
}

int no_such_ticket(Run& run, const std::string& ticket) {
  return run.print_error(kNoSuch, "No such ticket '" + ticket + "'");
}

int print_attribute(Run& run, const TicketOptions& request, const Snapshot& snapshot) {
  const pugi::xml_attribute found =
      state_of(snapshot, request.ticket).attribute(request.attribute.c_str());
  const std::string value = found ? found.value() : request.fallback;
  if (value.empty()) {
    return run.nothing_there();
  }
  run.print(value + "\n");
  return kOk;
}

/// "siteA\tgranted (granted=true, last-granted='…')".
std::string details_text(const model::Ticket& ticket, const pugi::xml_node& state) {
  std::string text = formatted("{}\t{}{:10} ", ticket.id, ticket.granted ? "granted" : "revoked",
                               ticket.standby ? " [standby]" : "");
  std::string separator = "(";
  for (const pugi::xml_attribute& each : state.attributes()) {
    const std::string name = each.name();
    if (name != "id") {
      const bool is_date = name == "last-granted" || name == "expires";
      text += formatted(
          "{}{}={}", separator, name,
          is_date ? "'" + report::clock_text(each.as_llong()) + "'" : std::string(each.value()));
      separator = ", ";
    }
  }
  return text + (separator == "(" ? "" : ")");
}

int list(Run& run, const TicketOptions& request, const KnownState& known) {
  const auto& tickets = known.state.tickets;
  if (!request.ticket.empty() && !tickets.contains(request.ticket)) {
    return no_such_ticket(run, request.ticket);
  }
  for (const auto& [id, ticket] : tickets) {
    if (request.ticket.empty() || request.ticket == id) {
      run.print((request.ids       ? id
                 : request.details ? details_text(ticket, state_of(known.snapshot, id))
                                   : report::ticket_text(ticket)) +
                "\n");
    }
  }
  return kOk;
}

int show_xml(Run& run, const TicketOptions& request, const Snapshot& snapshot) {
  const pugi::xml_node found =
      request.ticket.empty() ? states_of(snapshot) : state_of(snapshot, request.ticket);
  if (!found) {
    return run.print_error(kNoSuch, "Could not query ticket XML: No such device or address");
  }
  std::string text = "State XML:\n\n";
  cib::print(text, found, 0);
  run.print(text);
  return kOk;
}

int show_constraints(Run& run, const TicketOptions& request, const Snapshot& snapshot) {
  std::string text = "Constraints XML:\n\n";
  for (const pugi::xml_node& each :
       cib_edit::section(snapshot.cib, "constraints").children("rsc_ticket")) {
    if (request.ticket.empty() || request.ticket == each.attribute("ticket").value()) {
      cib::print(text, each, 0);
    }
  }
  run.print(text);
  return kOk;
}

/// A manual grant does not check whether another site has the ticket.
int refuse_without_force(Run& run, const std::string& ticket, bool grants) {
  run.print(grants
                ? formatted("This command cannot check whether '{0}' is already granted to another "
                            "site. Use --force to grant it anyway.\n",
                            ticket)
                : formatted("Revoking '{0}' stops or demotes the resources that depend on it, or "
                            "fences their nodes.\nTo list these resources: crm_ticket --ticket {0} "
                            "--constraints\nTo stop them gracefully first: crm_ticket --ticket {0} "
                            "--standby\nUse --force to revoke the ticket now.\n",
                            ticket));
  return run.print_error(kNotAllowed, "Ticket modification not allowed");
}

int change(Run& run, const TicketOptions& request) {
  if (request.ticket.empty() || request.names.size() != request.given.size()) {
    return run.print_error(kUsage, request.ticket.empty()
                                       ? "Must supply ticket ID with -t"
                                       : "Each -S requires a value given with -v");
  }
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  Options values = request.values;
  for (std::size_t i = 0; i < request.names.size(); ++i) {
    values[request.names[i]] = request.given[i];
  }
  const bool was_granted = cib_edit::is_granted(snapshot->cib, request.ticket);
  const bool is_decided = values.contains("granted");
  const bool grants = is_decided && cib::parse_boolean(values["granted"]).value_or(false);
  if (!request.force && (is_decided || (request.forget && was_granted))) {
    return refuse_without_force(run, request.ticket, grants);
  }
  if (grants && !was_granted) {
    values["last-granted"] = std::to_string(to_unix_seconds(snapshot->now.utc));
  }
  const int code = run.perform(*snapshot, [&](const Snapshot& /*at*/) {
    return request.forget ? cib_edit::forget_ticket(request.ticket)
                          : cib_edit::change_ticket(request.ticket, values);
  });
  if (code == kOk && request.forget) {
    run.print("Cleaned up " + request.ticket + "\n");
  }
  return code;
}

void add_changes(Grammar app, TicketOptions& request) {
  const auto sets = [&](const char* names, const char* name, const char* value, const char* text) {
    app.add_flag(
        names, [&request, name, value] { request.values[name] = value; }, text);
  };
  const auto collect = [](Strings& args) {
    return [&args](const std::string& word) { args.push_back(word); };
  };
  sets("-g,--grant", "granted", "true", "Grant the ticket to this site");
  sets("-r,--revoke", "granted", "false", "Revoke the ticket from this site");
  sets("-s,--standby", "standby", "true",
       "Put the ticket into standby, which gracefully stops the resources that depend on it");
  sets("-a,--activate", "standby", "false", "Take the ticket out of standby");
  app.add_flag("-C,--cleanup", request.forget, "Delete all state of the ticket");
  app.add_option("-S,--set-attr", collect(request.names), "Set this ticket attribute").may_repeat();
  app.add_option("-v,--attr-value", collect(request.given), "Value for --set-attr").may_repeat();
  app.add_option(
         "-D,--delete-attr", [&request](const std::string& name) { request.values[name].clear(); },
         "Delete this ticket attribute")
      .may_repeat();
  app.add_flag("-f,--force", request.force,
               "Confirm granting or revoking the ticket; other sites are not checked");
}

int serve(Run& run, const TicketOptions& request) {
  if (request.changes()) {
    return change(run, request);
  }
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  if (!request.attribute.empty()) {
    return print_attribute(run, request, known->snapshot);
  }
  if (request.xml) {
    return show_xml(run, request, known->snapshot);
  }
  return request.constraints ? show_constraints(run, request, known->snapshot)
                             : list(run, request, *known);
}

}  // namespace

int crm_ticket(int argc, char** argv) {
  Run run("crm_ticket");
  TicketOptions request;
  std::string value;
  const Grammar app = run.grammar();
  app.add_flag("-l,--info", request.info, "Show all tickets, or the one given by --ticket");
  app.add_flag("-L,--details", request.details, "Like --info, with all ticket attributes");
  app.add_flag("-w,--raw", request.ids, "Show only the ticket IDs");
  app.add_flag("-q,--query-xml", request.xml, "Show the ticket state as XML");
  app.add_flag("-c,--constraints", request.constraints,
               "Show the constraints that refer to the tickets");
  app.add_option("-t,--ticket", request.ticket, "Ticket ID");
  app.add_option("-G,--get-attr", request.attribute, "Show this ticket attribute");
  app.add_option("-d,--default", request.fallback, "Value to show if the attribute is not set");
  app.add_flag("-Q,--quiet", run.quiet, "Accepted for compatibility; has no effect");
  add_changes(app, request);
  app.add_option("-n,--set-name,-i,--nvpair", value, "Accepted for compatibility; has no effect");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  const bool is_requested = request.info || request.details || request.ids || request.xml ||
                            request.constraints || request.changes() || !request.attribute.empty();
  return run.end(is_requested ? serve(run, request)
                              : run.print_error(kUsage, "Must supply a command"));
}

}  // namespace mainstay::cli::crm
