// SPDX-License-Identifier: Apache-2.0
// Whether the state of resources that were just started can still change by itself.
#pragma once

#include <set>
#include <string>

#include "core/model/cluster_state.h"

namespace mainstay::forecast {

struct Steadiness {
  /// The nodes and failures of the resources that run a process, which may exit soon after its
  /// start. Empty if none of them is active.
  std::string processes;
  /// A promotable clone has working instances, and its agent has not chosen a primary yet.
  bool awaits_primary = false;
};

/// `ids` may name groups and clones.
Steadiness steadiness_of(const model::ClusterState& state, const std::set<std::string>& ids);

}  // namespace mainstay::forecast
