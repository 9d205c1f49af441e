// SPDX-License-Identifier: Apache-2.0
// Finds the resources that an outage or their failures keep from a node. It affects no decision of
// the scheduler.
#pragma once

#include "core/model/cluster_state.h"
#include "core/model/setback.h"

namespace mainstay::scheduler {

/// Pure. Leaves out unmanaged resources, fence devices, connections and the parts of bundles.
model::Setbacks find_setbacks(const model::ClusterState& state);

}  // namespace mainstay::scheduler
