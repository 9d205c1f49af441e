// SPDX-License-Identifier: Apache-2.0
// The decision: from the cluster's state to the graph of what is to be done, with reasons.
#pragma once

#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"

namespace mainstay::scheduler {

struct PlacementTrace;
struct Rules;

/// Pure and deterministic: equal states give equal graphs.
/// `trace`, if not null, is filled with how scores came about.
[[nodiscard]] model::TransitionGraph schedule(const model::ClusterState& given,
                                              PlacementTrace* trace = nullptr);
/// The same by the rules of another version of Pacemaker.
[[nodiscard]] model::TransitionGraph schedule(const model::ClusterState& given,
                                              PlacementTrace* trace, const Rules& rules);

/// What the cluster carries out. As Pacemaker's, the graph of schedule() stands still where
/// orderings contradict each other: nothing moves, not even from a node that is leaving. Then this
/// leaves out what find_contradictions() names, and warns of it. It also monitors a promoted
/// instance whose promotion could not be repeated, which Pacemaker leaves unmonitored.
[[nodiscard]] model::TransitionGraph schedule_possible(const model::ClusterState& state,
                                                       PlacementTrace* trace = nullptr);

}  // namespace mainstay::scheduler
