// SPDX-License-Identifier: Apache-2.0
// Whether the promoted role of each promotable clone could fail over.
#pragma once

#include "core/base/words.h"
#include "core/model/cluster_state.h"

namespace mainstay::report {

/// Returns the IDs of the promoted clones without another running instance that may be promoted.
/// Clones that are unmanaged or disabled, or are configured without a spare instance, are omitted.
Strings clones_without_successor(const model::ClusterState& state);

}  // namespace mainstay::report
