// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/order_check.h"

#include <algorithm>

#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/oracle/recovery_check.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

constexpr Exception kHidden = "a fault or a restart has hidden a node";
constexpr Exception kLoop = "the orderings form a loop";

/// Whether the node has been an ordinary part of the cluster since the plan was made.
bool is_steady(World& world, NodeId id, const Plan& plan) {
  const Node& node = world.node(id);
  // A partition without quorum does not control remote nodes.
  const auto is_undisturbed = [&](const Node& each) { return each.disturbed_until < plan.time; };
  return node.daemon && !node.cut_off_since_boot && is_undisturbed(node) &&
         (!node.is_remote() || std::ranges::all_of(world.nodes, is_undisturbed));
}

/// No cluster can order an action after the events on a node that it cannot reach.
bool can_await(World& world, const Action& action, NodeId other) {
  return other == action.node ||
         (is_steady(world, action.node, *action.plan) && is_steady(world, other, *action.plan));
}

/// Whether the action is a part of the ordering's first action. A live migration is a start, and
/// for a mandatory ordering also a stop.
bool belongs_to(const Action& action, const Ordering& ordering) {
  const std::string& task = ordering.first_action;
  const bool covers_migration =
      task == "start" || (task == "stop" && ordering.kind == Ordering::Kind::mandatory);
  return (action.task == task && !action.ends_migration) || action.notification == "post-" + task ||
         (action.task.starts_with("migrate") && covers_migration);
}

bool puts_before(const Ordering& ordering, const Action& earlier, const Action& later) {
  const auto is_pair = [&](const Action& first, const Action& then) {
    return first.resource == ordering.first && belongs_to(first, ordering) &&
           then.resource == ordering.then && then.task == ordering.then_action;
  };
  const bool is_same_instance =
      earlier.node == later.node && earlier.instance.substr(earlier.resource.size()) ==
                                        later.instance.substr(later.resource.size());
  return (!ordering.is_local || is_same_instance) && is_pair(earlier, later);
}

/// The orderings that every clone has without any constraint.
bool is_implied(const Action& earlier, const Action& later) {
  return earlier.resource == later.resource &&
         (earlier.notification == "pre-" + later.task ||
          (later.notification == "post-" + earlier.task && later.plan == earlier.plan) ||
          (earlier.task == "demote" && later.task == "promote"));
}

/// Pacemaker plans nothing while an action runs. An ordering therefore protects a running action if
/// it is in the configuration of either plan, whatever has been added or removed in between.
void check_running(World& world, const Action& action, Checks& checks) {
  for (const Action& running : world.actions.running()) {
    if (running.plan == nullptr || running.plan->time > action.plan->time) {
      continue;
    }
    const auto add = [&](bool is_still_ordered) {
      // A node that stops its resources alone awaits only its own changes that its plan orders.
      const bool is_hidden =
          !can_await(world, action, running.node) ||
          (running.plan != action.plan && world.node(action.node).is_alone() &&
           !(is_still_ordered && running.node == action.node && running.changes_state()));
      checks.push_back({"order", action.resource,
                        formatted("the {} begins during the {}", action.text(), running.text()),
                        is_hidden ? kHidden : "",
                        running.plan == action.plan ? action.plan : nullptr});
    };
    if (is_implied(running, action)) {
      add(true);
    }
    for (const Plan* plan : {running.plan, action.plan}) {
      for (const Ordering& ordering : plan->configuration->orderings) {
        if (puts_before(ordering, running, action) || (ordering.kind == Ordering::Kind::serialize &&
                                                       puts_before(ordering, action, running))) {
          add(plan == action.plan && ordering.kind != Ordering::Kind::serialize);
        }
      }
    }
  }
}

void check_begun(World& world, const Action& action, Checks& checks) {
  const Configuration& configuration = *action.plan->configuration;
  for (const Action& begun : world.actions.begun_in(action.plan)) {
    for (const Ordering& ordering : configuration.orderings) {
      if (action.changes_state() && puts_before(ordering, action, begun)) {
        checks.push_back({"order", action.resource,
                          formatted("the {} began before the {}", begun.text(), action.text()), "",
                          action.plan});
      }
    }
  }
}

bool requires_same_node(const Configuration& configuration, const Ordering& ordering) {
  return ordering.is_local ||
         std::ranges::any_of(configuration.colocations, [&](const Colocation& each) {
           return each.dependent == ordering.then && each.primary == ordering.first &&
                  each.score == "INFINITY" &&
                  (each.dependent_role.empty() || ordering.then_action == "promote") &&
                  (each.primary_role == "Promoted" || ordering.first_action == "start");
         });
}

/// For a start or a promotion.
Checks check_predecessor(World& world, const Action& action, const Ordering& ordering) {
  const NodeSet nodes = world.actions.completed(ordering.first_action, ordering.first);
  const bool is_met = requires_same_node(*action.plan->configuration, ordering)
                          ? nodes.contains(action.node)
                          : !nodes.empty();
  if (is_met) {
    return {};
  }
  // A node that resumes after a hang runs the actions that the cluster has given up on.
  return {{"order", action.resource,
           formatted("the {} begins without the {} of {}", action.text(), ordering.first_action,
                     ordering.first),
           is_steady(world, action.node, *action.plan) ? "" : kHidden}};
}

/// A node that stops its resources alone cannot wait for its own fencing after a failed stop. With
/// a missing agent, that stop has run no action.
bool is_abandoned(const Node& node, const std::string& resource) {
  return node.is_alone() && (node.deserves_fencing || node.suffers(Fault::agent_missing, resource));
}

/// For a stop or a demotion. As in Pacemaker, a change of one clone instance restarts only the
/// dependents that are bound to its node, and no instance is demoted because its predecessor moves.
Checks check_dependents(World& world, const Action& action, const Ordering& ordering) {
  const Configuration& configuration = *action.plan->configuration;
  const bool demotes = action.task == "demote";
  const Ordering inverse{demotes ? "promote" : "start",
                         ordering.then,
                         "start",
                         ordering.first,
                         ordering.kind,
                         ordering.is_local};
  const Primitive& provider = configuration.primitives.at(action.resource);
  Checks checks;
  if (!world.nodes_with(action.resource, demotes ? "Promoted" : "").contains(action.node) ||
      ordering.first_action == "demote") {
    return checks;
  }
  const bool is_unbound = action.instance != action.resource ||
                          (provider.is_cloned && !requires_same_node(configuration, inverse));
  for (const NodeId id : world.nodes_with(ordering.first, "")) {
    if (provider.is_cloned && id != action.node) {
      continue;
    }
    checks.push_back(
        {"order", action.resource,
         formatted("the {} begins before the stop of {} on {}", action.text(), ordering.first,
                   node_name(id)),
         first_of({{is_unbound, "the dependent is not bound to the clone instance"},
                   {!configuration.manages(ordering.first), "the dependent is unmanaged"},
                   {is_abandoned(world.node(id), ordering.first),
                    "a stop has failed on a node that is alone"},
                   {!can_await(world, action, id), kHidden}})});
  }
  return checks;
}

void check_conditions(World& world, const Action& action, Checks& checks) {
  const bool withdraws = action.task == "stop" || action.task == "demote";
  for (const Ordering& ordering : action.plan->configuration->orderings) {
    if (ordering.then != action.resource || ordering.then_action != action.task) {
      continue;
    }
    checks.push_back({"order", action.resource});  // The tally counts an ordering that holds.
    if (ordering.kind == Ordering::Kind::mandatory) {
      for (Check& check :
           (withdraws ? check_dependents : check_predecessor)(world, action, ordering)) {
        check.decided_in = world.actions.has_outlived_its_plan(ordering.first, *action.plan)
                               ? nullptr
                               : action.plan;
        checks.push_back(std::move(check));
      }
    }
  }
}

}  // namespace

Checks check_order(World& world, const Action& beginning) {
  Checks checks;
  if (beginning.plan == nullptr || beginning.task == "monitor") {
    return checks;
  }
  for (const auto add : {check_running, check_begun, check_conditions}) {
    add(world, beginning, checks);
  }
  for (Check& check : checks) {
    check.exception = beginning.plan->ignores_orderings ? kLoop : check.exception;
  }
  return checks;
}

Checks check_exclusion(World& world, const Action& requested) {
  if (requested.plan == nullptr || !requested.changes_state()) {
    return {};
  }
  for (const Action& running : world.actions.running()) {
    if (running.node == requested.node && running.instance == requested.instance &&
        running.changes_state()) {
      return {{"one-action", requested.resource,
               formatted("the {} is requested during the {}", requested.text(), running.text()),
               is_steady(world, requested.node, *requested.plan) ? "" : kHidden,
               running.plan == requested.plan ? requested.plan : nullptr}};
    }
  }
  return {{"one-action", requested.resource}};
}

Checks check_colocations(World& world, const Configuration& configuration, const NodeSet& members) {
  const NodeSet online = world.with_remotes(members);
  Checks checks;
  for (const Colocation& colocation : configuration.colocations) {
    if (!colocation.is_mandatory()) {
      continue;
    }
    const NodeSet primaries = world.nodes_with(colocation.primary, colocation.primary_role);
    for (const NodeId id : world.nodes_with(colocation.dependent, colocation.dependent_role)) {
      if (online.contains(id)) {
        checks.push_back({"order", colocation.dependent,
                          primaries.contains(id) != colocation.separates()
                              ? ""
                              : formatted("{} runs {} {} on {}", colocation.dependent,
                                          colocation.separates() ? "with" : "without",
                                          colocation.primary, node_name(id)),
                          freeze_of(world, configuration, members, colocation.dependent)});
      }
    }
  }
  return checks;
}

}  // namespace mainstay::simulation
