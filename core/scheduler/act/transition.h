// SPDX-License-Identifier: Apache-2.0
// The actions that lead from the cluster's state to a placement.
#pragma once

#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"
#include "core/scheduler/act/action_rules.h"
#include "core/scheduler/place/placement.h"

namespace mainstay::scheduler {

/// The actions, what each waits for, and the decisions in words. Pure.
model::TransitionGraph plan_transition(const model::ClusterState& state, const Placement& placement,
                                       const ActionRules& rules);

}  // namespace mainstay::scheduler
