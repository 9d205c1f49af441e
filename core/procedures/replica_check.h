// SPDX-License-Identifier: Apache-2.0
// Renews the details of replicas immediately before an operation that may promote one.
#pragma once

#include "core/procedures/observation.h"

namespace mainstay::cli {

/// Whether any agent has reported details.
bool has_details(const Snapshot& at);

/// Makes the cluster run the monitors of the replicas whose clones report details, and waits for
/// the results. If ACLs forbid that, it warns, and the earlier details count.
/// Errors: Errc::conflict if there is no result within a minute; those of ClusterWatch::until().
Status check_replicas(const Invocation& invocation, ClusterWatch& watch);

}  // namespace mainstay::cli
