// SPDX-License-Identifier: Apache-2.0
// Tickets, who needs them, and what one that is not granted (or in standby) does to these by their
// loss-policy: stop, demote, freeze (left alone), fence. Pacemaker Explained, "Multi-Site
// Clusters".
#include "core/scheduler/read/tickets.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include "core/scheduler/read/lookup.h"
#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {
namespace {

using model::ClusterState;
using model::OnFail;
using model::Resource;
using model::Role;
using model::TicketConstraint;

void ban(ClusterState& state, int resource, const std::string& ticket) {
  state.history_scores.push_back(
      {model::ScoreCause::ticket, resource, -1, -model::kInfinity, ticket});
}

bool role_matches(const Resource& resource, const TicketConstraint& constraint) {
  return constraint.role == Role::unknown || constraint.role == resource.role;
}

void lose_ticket(ClusterState& state, int index, const TicketConstraint& constraint) {
  Resource& resource = state.resources[at(index)];
  switch (constraint.loss_policy) {
    case OnFail::demote:
      // The promotion itself is prevented where roles are chosen.
      if (constraint.role != Role::promoted) {
        ban(state, index, constraint.ticket);
      }
      return;
    case OnFail::fence:
      if (role_matches(resource, constraint)) {
        ban(state, index, constraint.ticket);
        for (const int node : resource.running_on) {
          demand_fencing(state, node, {model::Reason::Kind::node_lost_ticket});
        }
      }
      return;
    case OnFail::ignore:
      if (role_matches(resource, constraint)) {
        resource.managed = false;
        resource.blocked = true;
      }
      return;
    default:
      ban(state, index, constraint.ticket);
  }
}

void apply(ClusterState& state, int index, const TicketConstraint& constraint,
           const model::Ticket& ticket) {
  for (const int child : std::vector<int>(state.resources[at(index)].children)) {
    apply(state, child, constraint, ticket);
  }
  if (!state.resources[at(index)].children.empty()) {
    return;
  }
  if (!ticket.granted && !state.resources[at(index)].running_on.empty()) {
    lose_ticket(state, index, constraint);
  } else if (constraint.role != Role::promoted || constraint.loss_policy == OnFail::stop) {
    ban(state, index, constraint.ticket);
  }
}

}  // namespace

void read_tickets(Reading& reading) {
  const auto tickets = reading.cib.child("status").child("tickets");
  for (const pugi::xml_node xml : tickets.children("ticket_state")) {
    model::Ticket ticket;
    ticket.id = attr(xml, "id");
    ticket.granted = is_true(attr(xml, "granted"));
    ticket.standby = is_true(attr(xml, "standby"));
    ticket.last_granted = parse_int(attr(xml, "last-granted"), -1);
    reading.state.tickets[ticket.id] = ticket;
  }
}

void read_ticket_constraint(Reading& reading, pugi::xml_node xml) {
  TicketConstraint base;
  base.id = attr(xml, "id");
  base.ticket = attr(xml, "ticket");
  const std::string policy = attr(xml, "loss-policy");
  const bool can_fence = reading.state.options.fencing_enabled;
  base.loss_policy = policy == "fence" && can_fence ? OnFail::fence
                     : policy == "freeze"           ? OnFail::ignore
                     : policy == "demote"           ? OnFail::demote
                                                    : OnFail::stop;
  reading.state.tickets[base.ticket].id = base.ticket;
  for (const ConstrainedSet& set : valid_sets(reading, xml)) {
    const Role role = constraint_role(set.xml ? attr(set.xml, "role") : attr(xml, "rsc-role"));
    for (const int resource : set.resources) {
      TicketConstraint one = base;
      one.resource = resource;
      one.role = role;
      if (policy.empty() && role == Role::promoted) {
        one.loss_policy = OnFail::demote;
      }
      reading.state.ticket_constraints.push_back(one);
    }
  }
}

void order_after_booth(ClusterState& state) {
  const auto top_of = [&state](int resource) { return state.top_of(resource); };
  std::map<int, int> booths;  // by their outermost resources
  for (int at = 0; !state.ticket_constraints.empty() && std::cmp_less(at, state.resources.size());
       ++at) {
    if (state.resource(at).agent.type == model::kBoothAgent && !state.resource(at).removed) {
      const int top = top_of(at);
      booths[top] = state.resource(top).variant == model::Variant::clone ? top : at;
    }
  }
  std::set<int> ordered;
  ordered.insert_range(booths | std::views::keys);
  for (const model::OrderingConstraint& each : state.orderings) {
    if (const auto* order = std::get_if<model::OrderConstraint>(&each);
        order != nullptr && booths.contains(top_of(order->first))) {
      ordered.insert(order->then);
    }
  }
  for (const TicketConstraint& needs : state.ticket_constraints) {
    if (needs.loss_policy == OnFail::ignore || ordered.contains(needs.resource) ||
        ordered.contains(top_of(needs.resource))) {
      continue;
    }
    for (const int booth : booths | std::views::values) {
      state.orderings.emplace_back(model::OrderConstraint{
          .id = needs.id,
          .first = booth,
          .then = needs.resource,
          .then_task = needs.loss_policy == OnFail::demote ? "promote" : "start"});
    }
  }
}

std::optional<ClusterState> apply_lost_tickets(const ClusterState& state) {
  const auto lost = [&](const TicketConstraint& constraint) {
    const auto ticket = state.tickets.find(constraint.ticket);
    return ticket == state.tickets.end() || !ticket->second.granted || ticket->second.standby;
  };
  const auto& constraints = state.ticket_constraints;
  if (std::none_of(constraints.begin(), constraints.end(), lost)) {
    return std::nullopt;
  }
  ClusterState changed = state;
  for (const TicketConstraint& constraint : constraints) {
    if (lost(constraint)) {
      apply(changed, constraint.resource, constraint, changed.tickets[constraint.ticket]);
    }
  }
  return changed;
}

}  // namespace mainstay::scheduler
