// SPDX-License-Identifier: Apache-2.0
// The next transition for a CIB. Every forecast gets its decisions here, from the real scheduler,
// the real planner and the real choice of fence devices.
#pragma once

#include "core/base/words.h"
#include "core/cib/document.h"
#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"
#include "core/scheduler/place/placement.h"

namespace mainstay::forecast {

struct Prediction {
  model::ClusterState state;  ///< before the transition
  /// The actions that the planner would not run are blocked, such as an impossible fencing.
  model::TransitionGraph graph;
  Strings fencing_faults;  ///< why they are, or why a fencing is likely to fail
};

/// `cib` is a <cib> element. `trace` receives the scores. Errors: the CIB cannot be read.
Result<Prediction> predict(const pugi::xml_node& cib, LocalTime now,
                           scheduler::PlacementTrace* trace = nullptr);

/// The same. `cib` then becomes what it is after that transition has succeeded.
Result<Prediction> play(cib::Document& cib, LocalTime now);

}  // namespace mainstay::forecast
