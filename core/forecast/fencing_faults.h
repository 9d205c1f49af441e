// SPDX-License-Identifier: Apache-2.0
// The classic mistakes in a configuration of fencing.
#pragma once

#include "core/cib/document.h"
#include "core/cib_edit/words.h"
#include "core/model/cluster_state.h"

namespace mainstay::forecast {

/// One sentence each. `state`: as it was read from `cib`.
Strings fencing_faults(const cib::Document& cib, const model::ClusterState& state);

/// The faults that show that a node certainly or probably cannot be fenced.
Strings unfenceable_nodes(const cib::Document& cib, const model::ClusterState& state);

/// The devices that have worked on no node yet with the parameters that they have now. Whether
/// these are right only their agents know.
Strings untried_devices(const model::ClusterState& state);

}  // namespace mainstay::forecast
