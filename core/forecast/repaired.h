// SPDX-License-Identifier: Apache-2.0
// The cluster as it is configured to be, for a comparison with the cluster as it is.
#pragma once

#include <string_view>

#include "core/cib/document.h"
#include "core/model/cluster_state.h"

namespace mainstay::forecast {

/// A copy of `cib` in which all nodes are online and healthy, nothing has failed, no temporary ban
/// exists and fencing is no obstacle. Every node has the best promotion scores and connectivity of
/// any node. Standby, maintenance mode and all other constraints remain. `state` is that of `cib`.
cib::Document repaired(const cib::Document& cib, const model::ClusterState& state);

/// Whether `resource ban` or DRBD's fence handler has created the constraint with this ID.
bool is_temporary_ban(std::string_view constraint);

}  // namespace mainstay::forecast
