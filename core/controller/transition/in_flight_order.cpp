// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/in_flight_order.h"

#include <algorithm>
#include <set>
#include <vector>

#include "core/cib/query.h"
#include "core/cib/unfinished.h"

namespace mainstay::controller {
namespace {

void hold_relatives(Transition& transition, const cib::Relations& relations,
                    const std::vector<std::string>& resources) {
  const cib::Relations::Relatives relatives(relations, resources);
  transition.hold([&](const model::GraphAction& action) {
    return is_orderable(action.task) && !is_notification(action, "post") &&
           relatives.contains(action.resource);
  });
}

/// A resource that was renamed is a deleted one and a new one, which control the same service.
void hold_successors(Transition& transition, const cib::Document& document,
                     const InFlight& in_flight) {
  std::vector<std::string> resources;
  for (const auto& [key, running] : in_flight) {
    if (changes_state(running.task)) {
      resources.push_back(running.resource);
    }
  }
  resources = cib::undefined_resources(document, std::move(resources));
  for (const auto& entry : in_flight) {
    const DispatchedAction& running = entry.second;
    const auto is_successor = [&](const model::GraphAction& action) {
      return action.resource != running.resource && action.agent == running.agent &&
             (is_probe(action) || is_activation(action.task)) &&
             (running.parameters.empty() || action.parameters == running.parameters);
    };
    if (changes_state(running.task) && std::ranges::count(resources, running.resource) > 0 &&
        transition.hold(is_successor)) {
      transition.replan_after(entry.first);
    }
  }
}

/// An instance of a unique clone that is active twice counts as promoted on both nodes while one
/// demotion is pending. The two nodes could take turns at demoting it without end.
void hold_repeated_demotions(Transition& transition, const InFlight& in_flight) {
  for (const auto& entry : in_flight) {
    const DispatchedAction& running = entry.second;
    const auto is_same = [&](const model::GraphAction& action) {
      return action.task == "demote" && action.resource == running.resource;
    };
    if (running.task == "demote" && without_number(running.resource) != running.resource &&
        transition.hold(is_same)) {
      transition.replan_after(entry.first);
    }
  }
}

/// With a placement strategy, a resource starts on a node after the stops that free its capacity.
void hold_for_capacity(Transition& transition, const std::set<std::string>& nodes) {
  transition.hold([&](const model::GraphAction& action) {
    return nodes.contains(action.task == "start" ? action.node : migration_target(action));
  });
}

}  // namespace

FormerRelations::Snapshot FormerRelations::before_change(const cib::Document& document,
                                                         const InFlight& in_flight) {
  const bool is_needed = std::ranges::any_of(
      in_flight, [](const auto& entry) { return is_orderable(entry.second.task); });
  return is_needed ? std::make_shared<const cib::Relations>(document) : nullptr;
}

void FormerRelations::after_change(const Snapshot& before, const cib::Document& document,
                                   const InFlight& in_flight) {
  std::erase_if(by_key_, [&](const auto& entry) { return !in_flight.contains(entry.first); });
  if (!before || *before == cib::Relations(document)) {
    return;
  }
  for (const auto& [key, action] : in_flight) {
    if (is_orderable(action.task)) {
      by_key_.try_emplace(key, before);
    }
  }
}

void hold_for_interrupted_actions(Transition& transition, const cib::Document& document,
                                  const std::set<std::string>& lost) {
  const std::vector<std::string> resources = cib::pending_changes(document, lost);
  if (resources.empty()) {
    return;
  }
  const cib::Relations relations(document);
  const cib::Relations::Relatives relatives(relations, resources);
  const auto is_instance = [&](const model::GraphAction& action) {
    return std::ranges::any_of(resources, [&](const std::string& each) {
      return without_number(each) == without_number(action.resource);
    });
  };
  transition.hold([&](const model::GraphAction& action) {
    return is_activation(action.task) && !is_of_connection(action) &&
           relatives.contains(action.resource) && !is_instance(action);
  });
}

void hold_for_unconfirmed_demotions(Transition& transition, const cib::Document& document,
                                    const std::set<std::string>& lost) {
  std::set<std::string> clones;
  for (const std::string& resource : cib::unconfirmed_withdrawals(document, lost)) {
    clones.insert(without_number(resource));
  }
  if (!clones.empty()) {
    transition.hold([&](const model::GraphAction& action) {
      return subject_of(action) == "promote" && clones.contains(without_number(action.resource));
    });
  }
}

void hold_for_actions_in_flight(Transition& transition, const cib::Document& document,
                                const InFlight& in_flight, const FormerRelations& former) {
  std::vector<std::string> unplanned;
  std::set<std::string> vacated_nodes;
  std::map<const cib::Relations*, std::vector<std::string>> reconfigured;
  for (const auto& [key, running] : in_flight) {
    if (transition.unwanted().contains(key) && is_orderable(running.task)) {
      unplanned.push_back(running.resource);
      if (running.task == "stop" || running.task == "migrate_to") {
        vacated_nodes.insert(running.node);
      }
    }
    if (const auto found = former.by_key().find(key); found != former.by_key().end()) {
      reconfigured[found->second.get()].push_back(running.resource);
      transition.replan_after(key);
    }
  }
  if (!unplanned.empty()) {
    hold_relatives(transition, cib::Relations(document), unplanned);
  }
  for (const auto& [relations, resources] : reconfigured) {
    hold_relatives(transition, *relations, resources);
  }
  if (!vacated_nodes.empty() && cib::cluster_option(document, "placement-strategy") != "default") {
    hold_for_capacity(transition, vacated_nodes);
  }
  hold_successors(transition, document, in_flight);
  hold_repeated_demotions(transition, in_flight);
}

}  // namespace mainstay::controller
