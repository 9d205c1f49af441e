// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/scheduler.h"

#include <algorithm>
#include <new>

#include <pugixml.hpp>

#include "core/healing/steps.h"
#include "core/scheduler/place/placement.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"
#include "core/scheduler/setbacks.h"

namespace mainstay::controller {

Scheduler real_scheduler(Explainer explain, Reasons* reasons) {
  return [=](const cib::Document& document, LocalTime now) -> Result<model::TransitionGraph> {
    // Every next DC would run out of memory too, so the daemon must stay up for the correction.
    try {
      auto state = scheduler::read_cluster_state(document.root(), now);
      if (!state) {
        return state.error();
      }
      scheduler::PlacementTrace trace{scheduler::PlacementTrace::Detail::current_nodes};
      model::TransitionGraph graph =
          scheduler::schedule_possible(*state, explain != nullptr ? &trace : nullptr);
      if (explain != nullptr) {
        *reasons = explain(*state, trace, graph);
      }
      graph.setbacks = scheduler::find_setbacks(*state);
      healing::Decision healing = healing::decide(document, *state, graph, now);
      graph.healing = std::move(healing.steps);
      if (healing.recheck_at) {
        graph.recheck_at =
            std::min(graph.recheck_at.value_or(WallTime::max()), *healing.recheck_at);
      }
      return graph;
    } catch (const std::bad_alloc&) {
      return fail(Errc::limit_exceeded,
                  "the scheduler ran out of memory. Undo the last configuration change");
    }
  };
}

}  // namespace mainstay::controller
