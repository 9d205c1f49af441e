// SPDX-License-Identifier: Apache-2.0
// A cluster with a member of release 0.2.0 or earlier cannot run remote nodes, guest nodes or
// bundles. It starts none of them and fences no node for them.
#pragma once

#include <optional>

#include "core/model/cluster_state.h"

namespace mainstay::scheduler {

/// `given` with connections and bundles banned from every node and never probed, remote nodes
/// offline and clean, and a problem that names each. Empty if `given` has none of them. Resources
/// that depend on them stay stopped. The virtual machine of a guest node is an ordinary resource.
std::optional<model::ClusterState> without_unsupported(const model::ClusterState& given);

}  // namespace mainstay::scheduler
