// SPDX-License-Identifier: Apache-2.0
// `mainstay check`: queries all nodes in parallel and passes their facts to the pure checks.
#pragma once

#include "core/hosts/cluster_hosts.h"
#include "core/operations/findings.h"

namespace mainstay::cli {

/// `words` are "NODE [addr=ADDRESS]…" as for `cluster setup`; none: the nodes of the cluster.
/// Requires root. Errors: a usage error for invalid words.
Result<operations::CheckReport> check_nodes(const Invocation& invocation, const Strings& words,
                                            Way way);

/// Only the checks that need nothing but the CIB. `reason` explains the others.
/// Errors: the CIB cannot be read.
Result<operations::CheckReport> check_cib_only(const Invocation& invocation,
                                               const std::string& reason);

/// Errors: the host has an earlier release than this node. A host that does not respond passes.
Status check_release_of_new_node(const std::string& host);

/// Waits briefly until corosync has joined all `nodes`, which were just started. If it has not,
/// prints the causes. They are no errors, because a script may open the firewall afterwards.
void warn_of_missing_members(const Strings& nodes, Way way);

}  // namespace mainstay::cli
