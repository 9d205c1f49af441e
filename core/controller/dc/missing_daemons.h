// SPDX-License-Identifier: Apache-2.0
// The DC's report on the corosync members whose daemon is not in the cluster.
#pragma once

#include <string>
#include <vector>

#include "core/controller/context/context.h"

namespace mainstay::controller {

/// One text for each lost daemon and each of Authority::silent_hosts().
std::vector<std::string> missing_daemons(const Context& node,
                                         const std::vector<std::string>& silent_hosts);

}  // namespace mainstay::controller
