// SPDX-License-Identifier: Apache-2.0
// Gathers the facts about this node's agents, units and fence devices for `mainstay check`. It runs
// only the actions meta-data, validate-all, monitor, list and status. Parameters come from the
// node's own CIB, so no password travels to another node or appears on a command line.
#pragma once

#include "core/client/invocation.h"
#include "core/operations/node_facts.h"

namespace mainstay::cli {

/// The CIB of the local daemon, or the stored one if the daemon is stopped. Errors: the daemon's.
Result<Snapshot> running_or_stored_cib(const Invocation& invocation);

/// Everything that this node must inspect. Blocks for at most about two minutes.
operations::ResourceFacts inspect_resources(const Invocation& invocation);

/// One fence device. inspect_resources() runs this in a process for each device.
operations::ResourceFacts inspect_device(const Invocation& invocation, const std::string& id);

}  // namespace mainstay::cli
