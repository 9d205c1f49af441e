// SPDX-License-Identifier: Apache-2.0
// Finds the values of a file that would have no effect.
#pragma once

#include "core/cib/document.h"
#include "core/config_yaml/element.h"
#include "core/config_yaml/problems.h"
#include "core/ipc/protocol.h"

namespace mainstay::config_yaml {

/// `target` is the result of merge(), and `result` its CIB. An edit without an effect is an error
/// that --force overrides. An export must stay valid, so a value that the CIB already has only gets
/// a warning, and a new element may override its own values. `cluster`: see find_overrides().
void check_overrides(const Element& target, const cib::Document& result,
                     const ipc::ClusterStatus* cluster, Problems& problems);

}  // namespace mainstay::config_yaml
