// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/prediction.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include <pugixml.hpp>

#include "core/cib_edit/cib_index.h"
#include "core/forecast/fencing_forecast.h"
#include "core/planner/planner.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"
#include "core/scheduler/simulator.h"

namespace mainstay::forecast {
namespace {

/// Marks what the planner would not run. Returns whether that blocks a decision.
bool mark_blocked(model::TransitionGraph& graph, const planner::Plan& plan) {
  std::set<std::string> resources;
  std::set<std::string> unfenced;
  for (std::size_t index = 0; index < graph.actions.size(); ++index) {
    model::GraphAction& action = graph.actions[index];
    if (plan.steps[index].fate != planner::Fate::blocked ||
        !std::exchange(action.runnable, false)) {
      continue;
    }
    if (action.kind == model::ActionKind::fence) {
      unfenced.insert(action.node);
    } else if (changes_state(action.task)) {
      resources.insert({action.resource, action.label});
    }
  }
  bool blocks_any = false;
  for (model::Decision& decision : graph.decisions) {
    const bool is_fencing = decision.verb == model::Decision::Verb::fence;
    if (!decision.blocked && (is_fencing ? unfenced : resources).contains(decision.subject)) {
      decision.blocked = blocks_any = true;
    }
  }
  return blocks_any;
}

/// The other waits of the planner only delay an action, which changes no forecast.
void apply_planner(Prediction& next, const cib::Document& cib) {
  planner::Situation situation;
  next.fencing_faults = forecast_fencings(next.graph, cib, next.state, situation.fencings);
  const planner::Plan plan = planner::make_plan(next.graph, cib, situation, nullptr);
  if (mark_blocked(next.graph, plan) && next.fencing_faults.empty()) {
    next.fencing_faults = plan.blocked;
  }
}

/// `document` is that of `cib`, if the caller has one.
Result<Prediction> predict_for(const pugi::xml_node& cib, const cib::Document* document,
                               LocalTime now, scheduler::PlacementTrace* trace) {
  Result<model::ClusterState> state = scheduler::read_cluster_state(cib, now);
  if (!state) {
    return state.error();
  }
  model::TransitionGraph graph = scheduler::schedule_possible(*state, trace);
  Prediction next{std::move(*state), std::move(graph), {}};
  if (next.graph.decisions.empty()) {
    return next;
  }
  if (document != nullptr) {
    apply_planner(next, *document);
  } else if (const auto parsed = cib::Document::parse(cib_edit::xml_text(cib), "the planned CIB")) {
    apply_planner(next, *parsed);
  } else {
    next.fencing_faults = {"cannot check whether the actions can run: " + parsed.error().context};
  }
  return next;
}

}  // namespace

Result<Prediction> predict(const pugi::xml_node& cib, LocalTime now,
                           scheduler::PlacementTrace* trace) {
  return predict_for(cib, nullptr, now, trace);
}

Result<Prediction> play(cib::Document& cib, LocalTime now) {
  Result<Prediction> next = predict_for(cib.root(), &cib, now, nullptr);
  if (next) {
    scheduler::simulate(cib.mutable_root(), next->graph, now.utc);
  }
  return next;
}

}  // namespace mainstay::forecast
