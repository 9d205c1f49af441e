// SPDX-License-Identifier: Apache-2.0
// Carries out a transition graph on a copy of a CIB, as if every action succeeded at once.
#pragma once

#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"

namespace pugi {
class xml_node;
}

namespace mainstay::scheduler {

struct SimulationResult {
  std::vector<int> fired;  ///< indices of the graph's actions in the order in which they ran
  bool finished = true;    ///< false: some could never start
};

/// `cib` is the <cib> element of the copy; its status section is changed, as of `now`. Pure
/// otherwise.
SimulationResult simulate(pugi::xml_node cib, const model::TransitionGraph& graph, WallTime now);
/// The same with the result of last_call_id(), which saves a pass over all histories.
SimulationResult simulate(pugi::xml_node cib, const model::TransitionGraph& graph, WallTime now,
                          int last_call);

/// The highest call ID in the status section. `state` must have been read from `cib`.
int last_call_id(pugi::xml_node cib, const model::ClusterState& state);

}  // namespace mainstay::scheduler
