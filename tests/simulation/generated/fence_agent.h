// SPDX-License-Identifier: Apache-2.0
// The fence agents: a BMC, two PDUs, SCSI reservations, and fence_watchdog, which fences nothing.
#pragma once

#include "tests/simulation/generated/agent_run.h"

namespace mainstay::generated {

class Node;
struct World;

/// `is_started` tells whether the executor has a record of the device, which answers its probes.
AgentRun run_fence_agent(World& world, Node& node, const model::ActionRequest& request,
                         bool is_started);

}  // namespace mainstay::generated
