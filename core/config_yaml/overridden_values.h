// SPDX-License-Identifier: Apache-2.0
// Finds the values of a file that would have no effect.
#pragma once

#include "core/cib/document.h"
#include "core/config_yaml/element.h"
#include "core/config_yaml/problems.h"
#include "core/ipc/protocol.h"

namespace mainstay::config_yaml {

/// `target` is the result of merge(), and `result` its CIB. It is an error if state that the file
/// does not mention overrides a value. A file may override its own values, so that any export can
/// be applied. `cluster`: as for cib_edit::find_overrides().
void check_overrides(const Element& target, const cib::Document& result,
                     const ipc::ClusterStatus* cluster, Problems& problems);

}  // namespace mainstay::config_yaml
