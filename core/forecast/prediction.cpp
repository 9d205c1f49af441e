// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/prediction.h"

#include <utility>

#include <pugixml.hpp>

#include "core/forecast/fencing_forecast.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"
#include "core/scheduler/simulator.h"

namespace mainstay::forecast {

Result<Prediction> predict(const pugi::xml_node& cib, LocalTime now,
                           scheduler::PlacementTrace* trace) {
  Result<model::ClusterState> state = scheduler::read_cluster_state(cib, now);
  if (!state) {
    return state.error();
  }
  model::TransitionGraph graph = scheduler::schedule_possible(*state, trace);
  Strings faults = apply_fencing_forecast(graph, cib, *state);
  return Prediction{std::move(*state), std::move(graph), std::move(faults)};
}

Result<Prediction> play(cib::Document& cib, LocalTime now) {
  Result<Prediction> next = predict(cib.root(), now);
  if (next) {
    scheduler::simulate(cib.mutable_root(), next->graph, now.utc);
  }
  return next;
}

}  // namespace mainstay::forecast
