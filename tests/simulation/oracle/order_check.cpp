// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/order_check.h"

#include <algorithm>

#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

/// Whether the node has been an ordinary part of the cluster since the plan was made.
bool is_steady(World& world, NodeId id, const Plan& plan) {
  const Node& node = world.node(id);
  // A partition without quorum does not control remote nodes.
  const auto is_undisturbed = [&](const Node& each) { return each.disturbed_until < plan.time; };
  return node.daemon && node.reaches_data() && !node.cut_off_since_boot && is_undisturbed(node) &&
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

/// With clone-min, the dependents of a clone wait only for some of its instances.
bool awaits_all_instances(const Configuration& configuration, const Ordering& ordering) {
  return configuration.primitives.at(ordering.first).fewest_instances() == 0;
}

bool is_ordered(const Configuration& configuration, const Action& earlier, const Action& later) {
  return std::ranges::any_of(configuration.orderings, [&](const Ordering& ordering) {
    return puts_before(ordering, earlier, later) && awaits_all_instances(configuration, ordering);
  });
}

bool is_serialized(const Configuration& configuration, const Action& one, const Action& other) {
  return std::ranges::any_of(configuration.orderings, [&](const Ordering& ordering) {
    return ordering.kind == Ordering::Kind::serialize && puts_before(ordering, one, other) &&
           awaits_all_instances(configuration, ordering);
  });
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
Disorder overtaken_action(World& world, const Action& action) {
  const bool is_without_corosync =
      !world.node(action.node).is_remote() && !world.corosync.is_running(action.node);
  for (const Action& running : world.actions.running()) {
    if (running.plan == nullptr || running.plan->ignores_orderings ||
        running.plan->time > action.plan->time || !can_await(world, action, running.node) ||
        (is_without_corosync && running.plan != action.plan)) {
      continue;
    }
    for (const Plan* plan : {running.plan, action.plan}) {
      if (is_implied(running, action) || is_ordered(*plan->configuration, running, action) ||
          is_serialized(*plan->configuration, action, running)) {
        return {formatted("the {} begins during the {}", action.text(), running.text()),
                running.plan == action.plan};
      }
    }
  }
  return {};
}

Disorder reversed_pair(World& world, const Action& action) {
  for (const Action& begun : world.actions.begun_in(action.plan)) {
    if (action.changes_state() && is_ordered(*action.plan->configuration, action, begun)) {
      return {formatted("the {} began before the {}", begun.text(), action.text()), true};
    }
  }
  return {};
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

/// Like Pacemaker, the scheduler plans no promotion for an instance that restarts because of its
/// predecessor, so it orders nothing after that promotion.
bool has_mandatory_predecessor(const Configuration& configuration, const std::string& resource) {
  return std::ranges::any_of(configuration.orderings, [&](const Ordering& each) {
    return each.kind == Ordering::Kind::mandatory && each.then == resource &&
           each.then_action == "start";
  });
}

/// For a start or a promotion.
std::string missing_predecessor(World& world, const Action& action, const Ordering& ordering) {
  const NodeSet nodes = world.actions.completed(ordering.first_action, ordering.first);
  const bool is_met = requires_same_node(*action.plan->configuration, ordering)
                          ? nodes.contains(action.node)
                          : !nodes.empty();
  const bool may_restart = ordering.first_action == "promote" &&
                           world.actions.was_demoted(ordering.first) &&
                           has_mandatory_predecessor(*action.plan->configuration, ordering.first);
  // A node that resumes after a hang runs the actions that the cluster has given up on.
  return is_met || may_restart || !awaits_all_instances(*action.plan->configuration, ordering) ||
                 !is_steady(world, action.node, *action.plan)
             ? ""
             : formatted("the {} begins without the {} of {}", action.text(), ordering.first_action,
                         ordering.first);
}

/// A failure that does not lead to fencing, or that the node survives, can leave a resource on the
/// node unmanaged.
bool is_blocked(World& world, NodeId id) {
  return world.scenario.sets("on-fail=block") ||
         (world.node(id).deserves_fencing &&
          (!can_fence(world.scenario) || world.node(id).cut_off_since_boot));
}

/// For a stop or a demotion. As in Pacemaker, a change of one clone instance restarts only the
/// dependents that are bound to its node, and no instance is demoted because its predecessor moves.
std::string abandoned_dependent(World& world, const Action& action, const Ordering& ordering) {
  const Configuration& configuration = *action.plan->configuration;
  const bool demotes = action.task == "demote";
  const Ordering inverse{demotes ? "promote" : "start",
                         ordering.then,
                         "start",
                         ordering.first,
                         ordering.kind,
                         ordering.is_local};
  const Primitive& provider = configuration.primitives.at(action.resource);
  if (!world.nodes_with(action.resource, demotes ? "Promoted" : "").contains(action.node) ||
      ordering.first_action == "demote" || !configuration.manages(ordering.first) ||
      action.instance != action.resource || !awaits_all_instances(configuration, inverse) ||
      (provider.is_cloned && !requires_same_node(configuration, inverse)) ||
      (demotes && has_mandatory_predecessor(configuration, action.resource))) {
    return {};
  }
  for (const NodeId id : world.nodes_with(ordering.first, "")) {
    if ((!provider.is_cloned || id == action.node) && can_await(world, action, id) &&
        !configuration.node_has(id, "maintenance") && !is_blocked(world, id)) {
      return formatted("the {} begins before the stop of {} on {}", action.text(), ordering.first,
                       node_name(id));
    }
  }
  return {};
}

Disorder unmet_condition(World& world, const Action& action) {
  const bool withdraws = action.task == "stop" || action.task == "demote";
  for (const Ordering& ordering : action.plan->configuration->orderings) {
    if (ordering.kind == Ordering::Kind::mandatory && ordering.then == action.resource &&
        ordering.then_action == action.task) {
      const auto check = withdraws ? abandoned_dependent : missing_predecessor;
      if (std::string text = check(world, action, ordering); !text.empty()) {
        return {std::move(text),
                !world.actions.has_outlived_its_plan(ordering.first, *action.plan)};
      }
    }
  }
  return {};
}

}  // namespace

Disorder broken_order(World& world, const Action& beginning) {
  if (beginning.plan == nullptr || beginning.plan->ignores_orderings ||
      beginning.task == "monitor") {
    return {};
  }
  for (const auto check : {overtaken_action, reversed_pair, unmet_condition}) {
    if (Disorder found = check(world, beginning); !found.text.empty()) {
      return found;
    }
  }
  return {};
}

Disorder concurrent_action(World& world, const Action& requested) {
  if (requested.plan == nullptr || !requested.changes_state() ||
      !is_steady(world, requested.node, *requested.plan)) {
    return {};
  }
  for (const Action& running : world.actions.running()) {
    if (running.node == requested.node && running.instance == requested.instance &&
        running.changes_state()) {
      return {formatted("the {} is requested during the {}", requested.text(), running.text()),
              running.plan == requested.plan};
    }
  }
  return {};
}

std::string broken_colocation(World& world, const Configuration& configuration,
                              const NodeSet& online) {
  for (const Colocation& colocation : configuration.colocations) {
    if (!colocation.is_mandatory() || !configuration.manages_everything()) {
      continue;
    }
    const NodeSet primaries = world.nodes_with(colocation.primary, colocation.primary_role);
    for (const NodeId id : world.nodes_with(colocation.dependent, colocation.dependent_role)) {
      if (online.contains(id) && primaries.contains(id) == colocation.separates()) {
        return formatted("{} runs {} {} on {}", colocation.dependent,
                         colocation.separates() ? "with" : "without", colocation.primary,
                         node_name(id));
      }
    }
  }
  return {};
}

}  // namespace mainstay::simulation
