// SPDX-License-Identifier: Apache-2.0
// The phases in their order; each reads only what earlier ones returned.
#include "core/scheduler/schedule.h"

#include <algorithm>
#include <optional>

#include "core/scheduler/act/contradictions.h"
#include "core/scheduler/act/transition.h"
#include "core/scheduler/place/placement.h"
#include "core/scheduler/read/lookup.h"
#include "core/scheduler/read/tickets.h"
#include "core/scheduler/rules.h"

namespace mainstay::scheduler {

namespace {

/// Whether some actions could only begin after themselves.
bool stands_still(const model::TransitionGraph& graph) {
  std::vector<std::size_t> awaits;
  std::vector<std::vector<std::size_t>> after(graph.actions.size());
  std::vector<std::size_t> free;
  for (const model::GraphAction& action : graph.actions) {
    const std::size_t index = awaits.size();
    awaits.push_back(action.inputs.size());
    for (const int input : action.inputs) {
      after[at(input)].push_back(index);
    }
    if (action.inputs.empty()) {
      free.push_back(index);
    }
  }
  for (std::size_t next = 0; next < free.size(); ++next) {
    for (const std::size_t then : after[free[next]]) {
      if (--awaits[then] == 0) {
        free.push_back(then);
      }
    }
  }
  return free.size() < graph.actions.size();
}

}  // namespace

model::TransitionGraph schedule(const model::ClusterState& given, PlacementTrace* trace,
                                const Rules& rules) {
  const std::optional<model::ClusterState> changed = apply_lost_tickets(given);
  const model::ClusterState& state = changed ? *changed : given;
  Placement placement = place(state, rules.placement, trace);
  model::TransitionGraph graph = plan_transition(state, placement, rules.actions);
  if (trace != nullptr) {
    trace->placement = std::move(placement);
  }
  return graph;
}

model::TransitionGraph schedule(const model::ClusterState& given, PlacementTrace* trace) {
  return schedule(given, trace, {});
}

model::TransitionGraph schedule_possible(const model::ClusterState& state, PlacementTrace* trace) {
  const Rules rules{.actions = {.releases_promoted_monitors = true}};
  model::TransitionGraph graph = schedule(state, trace, rules);
  if (!stands_still(graph)) {
    return graph;
  }
  const std::vector<Contradiction> contradictions = find_contradictions(state);
  if (contradictions.empty()) {
    return graph;
  }
  model::ClusterState possible = state;
  for (const Contradiction& each : contradictions) {
    possible.problems.push_back(each.text());
  }
  std::for_each(contradictions.rbegin(), contradictions.rend(), [&](const Contradiction& each) {
    possible.orderings.erase(possible.orderings.begin() + static_cast<std::ptrdiff_t>(each.place));
  });
  if (trace != nullptr) {
    *trace = {trace->detail};
  }
  return schedule(possible, trace, rules);
}

}  // namespace mainstay::scheduler
