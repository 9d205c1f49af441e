// SPDX-License-Identifier: Apache-2.0
// Orderings within one transition that Pacemaker's graphs lack.
#include <algorithm>
#include <map>

#include "core/cib/remote_nodes.h"
#include "core/planner/rules.h"

namespace mainstay::planner {
namespace {

using ByName = std::map<std::string, Wait>;

Waits waits_in(ByName by_name, Wait::Kind kind, const char* cause) {
  Waits waits;
  for (auto& [name, wait] : by_name) {
    waits.push_back({kind, std::move(wait.actions), std::move(wait.after), cause});
  }
  return waits;
}

}  // namespace

/// The graph orders only starts after probes, and does not order a reload and a promotion.
Waits for_promotions(const Draft& draft) {
  ByName by_clone;
  for (const std::size_t index : draft.own_operations(
           [](const GraphAction& action) { return action.task == Task::promote; })) {
    by_clone[model::without_number(draft[index].resource)].actions.push_back(index);
  }
  if (by_clone.empty()) {
    return {};
  }
  for (const std::size_t index : draft.operations(
           [](const GraphAction& action) { return is_probe(action) || is_reload(action.task); })) {
    const GraphAction& first = draft[index];
    const auto found = by_clone.find(model::without_number(first.resource));
    const auto is_same_instance = [&](std::size_t promotion) {
      return draft[promotion].node == first.node && draft[promotion].resource == first.resource;
    };
    if (found != by_clone.end() &&
        (is_probe(first) || std::ranges::any_of(found->second.actions, is_same_instance))) {
      found->second.after.push_back(index);
    }
  }
  return waits_in(std::move(by_clone), Wait::Kind::ordered,
                  "a promotion requires the state of all instances");
}

/// In the graph, only a probe on the target makes a live migration wait for that node.
Waits for_migration_targets(const Draft& draft) {
  ByName by_target;
  for (const std::size_t index : draft.own_operations(
           [](const GraphAction& action) { return action.task == Task::migrate_to; })) {
    by_target[migration_target(draft[index])].actions.push_back(index);
  }
  for (const std::size_t index : by_target.empty() ? Indices() : draft.planned(is_any)) {
    const GraphAction& action = draft[index];
    if (action.kind == model::ActionKind::fence && unfences(action)) {
      by_target[action.node].after.push_back(index);
    } else if (action.kind == model::ActionKind::resource && starts_connection(action)) {
      by_target[action.resource].after.push_back(index);
    }
  }
  return waits_in(std::move(by_target), Wait::Kind::preferred,
                  "the target of a live migration must be connected and unfenced");
}

/// The scheduler takes a guest for fenced after the first stop of its container, although that may
/// be active twice. It needs no stop at all for a container without history.
Waits for_containers(const Draft& draft) {
  const Indices fencings = draft.planned(fences_guest);
  if (fencings.empty()) {
    return {};
  }
  const cib::RemoteDefinitions definitions = cib::remote_definitions(draft.document());
  Waits waits;
  for (const std::size_t fence : fencings) {
    const std::string& guest = draft[fence].node;
    const std::string set = draft.relations().set_of(guest);
    const std::string container = cib::container_of(definitions, guest);
    Indices after = draft.operations([&](const GraphAction& action) {
      return is_probe(action) && action.inputs.empty() && action.node != guest &&
             draft.relations().set_of(action.resource) == set;
    });
    append(after, draft.planned([&](const GraphAction& action) {
      return action.task == Task::stop && !action.resource.empty() &&
             (action.resource == container ||
              cib::replica_in(definitions, action.resource) == guest);
    }));
    waits.push_back({Wait::Kind::ordered, {fence}, std::move(after), "the guest may be running"});
  }
  return waits;
}

}  // namespace mainstay::planner
