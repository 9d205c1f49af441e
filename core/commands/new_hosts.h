// SPDX-License-Identifier: Apache-2.0
// What `cluster setup` and `cluster node add` both do for the hosts that join a cluster.
#pragma once

#include <cstddef>
#include <string>

#include "core/hosts/cluster.h"
#include "core/hosts/recorded_procedure.h"

namespace mainstay::cli {

inline constexpr std::size_t kMaxKeySize = 4096;  // bytes; corosync's own have 128 or 256

HostFile corosync_key_file(std::string key);

/// Finds an address for each node that has none, and prints it. Errors: those of
/// corosync_conf::find_addresses().
Status resolve_addresses(const Invocation& invocation, corosync_conf::CorosyncConf& conf,
                         bool force);

/// Prints the reason and returns false if they are in a cluster and --force was not given.
bool are_free(const Strings& nodes, const RecordedProcedure& recorded, bool force, Way way);

/// The options --start, --enable and --wait.
Afterwards afterwards_of(const Invocation& invocation);

/// Runs a procedure that may replace the known hosts with the cluster's. This host keeps the others
/// that it has authenticated, such as future remote nodes, but not the nodes of its former cluster.
int execute_and_keep_known_hosts(const Procedure& procedure, Way way);

}  // namespace mainstay::cli
