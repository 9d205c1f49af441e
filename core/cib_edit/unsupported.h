// SPDX-License-Identifier: Apache-2.0
// What a configuration may hold and this release does not run.
#pragma once

#include "core/cib_edit/words.h"
#include "core/model/cluster_state.h"

namespace mainstay::cib_edit {

/// A sentence for each bundle, remote node and guest node.
Strings unsupported(const model::ClusterState& state);

}  // namespace mainstay::cib_edit
