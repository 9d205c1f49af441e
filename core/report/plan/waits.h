// SPDX-License-Identifier: Apache-2.0
// The actions in flight and the blocked actions that delay a resource.
#pragma once

#include "core/base/words.h"
#include "core/model/cluster_state.h"
#include "core/model/cluster_status.h"
#include "core/model/transition_graph.h"

namespace mainstay::report {

/// Returns a line for each wait of a primitive. `graph` is the transition for `state`. The result
/// is empty for a resource that needs no action. Pure.
Strings waits_of(const model::ClusterState& state, const model::TransitionGraph& graph,
                 const model::ClusterStatus& cluster, int primitive);

}  // namespace mainstay::report
