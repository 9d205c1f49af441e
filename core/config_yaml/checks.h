// SPDX-License-Identifier: Apache-2.0
// Checks the names and values that a file adds or changes.
#pragma once

#include "core/config_yaml/element.h"
#include "core/config_yaml/problems.h"

namespace mainstay::config_yaml {

/// `target` is a result of merge(). Faults that the cluster already has are not reported, so an
/// export always applies. Only a CIB file may gain nodes: corosync defines those of a cluster.
void check_values(const Element& target, bool may_add_nodes, Problems& problems);

}  // namespace mainstay::config_yaml
