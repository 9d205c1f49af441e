// SPDX-License-Identifier: Apache-2.0
// Decides which steps of self-healing to take now.
#pragma once

#include <optional>

#include "core/cib/document.h"
#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"

namespace mainstay::healing {

struct Decision {
  model::HealingSteps steps;
  std::optional<WallTime> recheck_at;  ///< when the next step is due
};

/// `state` was read from `cib`, and `graph` is its transition. A step that is due is first tried on
/// a copy of the CIB, and is deferred if it would interrupt a healthy resource. The number of steps
/// and of these scheduler runs is limited; the next decision continues with the rest.
///
/// The bans must take effect before any action of `graph` begins.
Decision decide(const cib::Document& cib, const model::ClusterState& state,
                const model::TransitionGraph& graph, LocalTime now);

}  // namespace mainstay::healing
