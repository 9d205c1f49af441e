// SPDX-License-Identifier: Apache-2.0
// Unrelated resources still share nodes. The graph orders their actions, but it may lack one that
// is unfinished.
#include <algorithm>
#include <map>
#include <set>

#include "core/cib/evidence.h"
#include "core/cib/query.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/settings.h"
#include "core/planner/rules.h"

namespace mainstay::planner {
namespace {

using ByNode = std::map<std::string, Indices>;

/// A live migration counts on its source and its target.
ByNode by_node(const Draft& draft, const Indices& indices) {
  ByNode found;
  for (const std::size_t index : indices) {
    const GraphAction& action = draft[index];
    if (action.task == Task::migrate_to || action.task == Task::migrate_from) {
      found[std::string(meta_of(action, "migrate_source"))].push_back(index);
      found[std::string(meta_of(action, "migrate_target"))].push_back(index);
    } else {
      found[action.node].push_back(index);
    }
  }
  return found;
}

void add_waits(Waits& waits, const ByNode& actions, const ByNode& after, const char* cause) {
  for (const auto& [node, waiting] : actions) {
    if (const auto found = after.find(node); found != after.end()) {
      waits.push_back({Wait::Kind::ordered, waiting, found->second, cause});
    }
  }
}

bool is_change(const GraphAction& action) {
  return changes_state(action.task);
}

/// By remote or guest node: the unfinished actions that change its connection or its container.
ByNode changing_connections(const Draft& draft) {
  const Indices changes = draft.unfinished(
      [](const GraphAction& action) { return is_change(action) || is_reload(action.task); });
  std::map<std::string, std::string> guests;
  for (const auto& [name, definition] :
       changes.empty() ? cib::RemoteDefinitions() : cib::remote_definitions(draft.document())) {
    if (definition.kind == cib::RemoteDefinition::Kind::guest) {
      guests[definition.resource] = name;
    }
  }
  ByNode found;
  for (const std::size_t index : changes) {
    if (const GraphAction& action = draft[index]; is_of_connection(action)) {
      found[action.resource].push_back(index);
    } else if (guests.contains(action.resource)) {
      found[guests.at(action.resource)].push_back(index);
    }
  }
  return found;
}

/// By target node: the stops and demotions of each set that only moves or restarts healthy
/// resources.
ByNode stops_before_moves(const Draft& draft) {
  using Verb = model::Decision::Verb;
  std::map<std::string_view, const model::Decision*> decisions;
  for (const model::Decision& decision : draft.decisions()) {
    decisions.emplace(decision.subject, &decision);
  }
  struct Moves {
    Indices withdrawals;
    std::set<std::string> targets;
    bool is_urgent = false;
  };
  std::map<std::string, Moves> by_set;
  for (const std::size_t index : draft.own_operations(
           [](const GraphAction& action) { return is_withdrawal(subject_of(action)); })) {
    const GraphAction& action = draft[index];
    Moves& moves = by_set[draft.set_of(index)];
    moves.withdrawals.push_back(index);
    const auto found =
        decisions.find(decisions.contains(action.label) ? action.label : action.resource);
    if (found == decisions.end()) {
      continue;
    }
    const model::Decision& decision = *found->second;
    moves.is_urgent =
        moves.is_urgent || decision.verb == Verb::recover || decision.verb == Verb::stop;
    if (decision.verb == Verb::move) {
      moves.targets.insert(decision.to);
    }
  }
  ByNode stops;
  for (const auto& [set, moves] : by_set) {
    for (const std::string& target : moves.is_urgent ? std::set<std::string>() : moves.targets) {
      append(stops[target], moves.withdrawals);
    }
  }
  return stops;
}

}  // namespace

/// The scheduler counts a start only if the history has it, and takes a pending stop for complete.
Waits for_capacity(const Draft& draft) {
  Indices uncounted = draft.unfinished(is_change);
  if (uncounted.empty() ||
      cib::Settings(draft.document()).cluster().placement_strategy == "default") {
    return {};
  }
  std::erase_if(uncounted, [&](std::size_t index) {
    const GraphAction& action = draft[index];
    return action.task == Task::promote || action.task == Task::demote ||
           (action.task == Task::start &&
            cib::is_recorded(draft.document(), action.node, action.resource,
                             draft.unfinished_at(index)->key));
  });
  ByNode arrivals;
  for (const std::size_t index : draft.own_operations([](const GraphAction& action) {
         return action.task == Task::start || action.task == Task::migrate_to;
       })) {
    const GraphAction& action = draft[index];
    arrivals[action.task == Task::start ? action.node : migration_target(action)].push_back(index);
  }
  Waits waits;
  const ByNode changing = by_node(draft, uncounted);
  add_waits(waits, arrivals, changing, "the capacity of the node is limited");
  // The next plan could place a stopped resource elsewhere, and two sets would displace each other
  // without end.
  add_waits(waits, stops_before_moves(draft), changing, "the capacity of its next node is limited");
  return waits;
}

/// A node that leaves during an action would be fenced, and one that is not probed may run
/// anything. Unfencing registers the node again, which must not overlap with a change there.
Waits for_departures(const Draft& draft) {
  ByNode leaving;
  ByNode unfenced;
  for (const std::size_t index : draft.planned(is_any)) {
    const GraphAction& action = draft[index];
    if (action.task == Task::do_shutdown) {
      leaving[action.node].push_back(index);
    } else if (action.task == Task::stop && is_of_connection(action)) {
      leaving[action.resource].push_back(index);
    } else if (action.kind == model::ActionKind::fence && unfences(action)) {
      unfenced[action.node].push_back(index);
    }
  }
  if (leaving.empty() && unfenced.empty()) {
    return {};
  }
  Indices unfinished =
      draft.unfinished([](const GraphAction& action) { return !action.resource.empty(); });
  append(unfinished, draft.planned([&](const GraphAction& action) {
    const auto found = is_probe(action) ? leaving.find(action.node) : leaving.end();
    return found != leaving.end() && action.inputs.empty() &&
           draft[found->second.front()].task == Task::do_shutdown;
  }));
  // An unmanaged container keeps running, but the connection to it ends with its host.
  for (const auto& [guest, host] : draft.situation().hosts) {
    if (const auto found = leaving.find(host); found != leaving.end()) {
      append(leaving[guest], found->second);
    }
  }
  Waits waits;
  add_waits(waits, leaving, by_node(draft, unfinished), "a node leaves only after its actions");
  add_waits(waits, unfenced, by_node(draft, draft.unfinished(is_change)),
            "a node is not unfenced while its resources change");
  return waits;
}

/// The scheduler cannot know whether such a node is online, or what it still runs.
Waits for_connections(const Draft& draft) {
  const ByNode changing = changing_connections(draft);
  if (changing.empty()) {
    return {};
  }
  ByNode affected = by_node(draft, draft.planned(is_any));
  std::multimap<std::string, std::string> places;
  for (const cib::ActiveResource& active : cib::active_resources(draft.document(), "")) {
    if (changing.contains(active.node)) {
      places.emplace(model::without_number(active.resource), active.node);
    }
  }
  for (const std::size_t index : draft.own_operations(
           [](const GraphAction& action) { return is_activation(subject_of(action)); })) {
    const auto [begin, end] = places.equal_range(model::without_number(draft[index].resource));
    for (auto place = begin; place != end; ++place) {
      if (place->second != draft[index].node) {
        affected[place->second].push_back(index);
      }
    }
  }
  Waits waits;
  add_waits(waits, affected, changing, "the state of the remote node depends on that action");
  return waits;
}

/// A resource that was renamed is a deleted one and a new one, which control the same service.
Waits for_renamed_resources(const Draft& draft) {
  const Indices unfinished =
      draft.unfinished([](const GraphAction& action) { return !action.agent.type.empty(); });
  std::vector<std::string> names;
  for (const std::size_t index : unfinished) {
    names.push_back(draft[index].resource);
  }
  names = cib::undefined_resources(draft.document(), std::move(names));
  const std::set<std::string> deleted(names.begin(), names.end());
  Waits waits;
  for (const std::size_t index : unfinished) {
    const GraphAction& old = draft[index];
    const auto is_successor = [&](const GraphAction& action) {
      return action.resource != old.resource && action.agent == old.agent &&
             (is_probe(action) || is_activation(action.task)) &&
             (old.parameters.empty() || action.parameters == old.parameters);
    };
    if (deleted.contains(old.resource)) {
      waits.push_back({Wait::Kind::ordered,
                       draft.own_operations(is_successor),
                       {index},
                       "the deleted resource may control the same service"});
    }
  }
  return waits;
}

}  // namespace mainstay::planner
