// SPDX-License-Identifier: Apache-2.0
// The meta attributes that an agent receives beside the parameters.
#pragma once

#include "core/model/cluster_state.h"

namespace mainstay::scheduler {

/// The values that do not depend on the action: the resource's meta attributes, and those of its
/// clones, under Pacemaker's old and new names.
model::Values told_meta(const model::ClusterState& state, const model::Resource& resource);

}  // namespace mainstay::scheduler
