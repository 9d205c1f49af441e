// SPDX-License-Identifier: Apache-2.0
// Data for the web UI that is not in the CIB, and that only root can collect. All results are JSON.
#pragma once

#include <string>

#include "core/cib/access.h"
#include "core/client/invocation.h"

namespace mainstay::cli {

/// The durations of a resource's monitors on this node.
Result<std::string> local_latency(const Invocation& invocation, const std::string& resource);

/// Whether node_record() has this topic: "latency" of a resource on each node that runs it, the
/// list of "checkpoints", or one "checkpoint" as YAML without secrets.
bool is_node_record(const std::string& topic);

/// Errors: Errc::not_found, and Errc::permission_denied if the ACLs hide the data from `user`.
Result<std::string> node_record(const Invocation& invocation, const Snapshot& at,
                                const cib::User& user, const std::string& topic,
                                const std::string& subject);

}  // namespace mainstay::cli
