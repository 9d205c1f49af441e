// SPDX-License-Identifier: Apache-2.0
// The fence agents: a BMC, two PDUs, SCSI reservations, and fence_watchdog, which fences nothing.
#pragma once

#include "tests/simulation/world/agent_run.h"

namespace mainstay::simulation {

class Node;
struct World;

AgentRun run_fence_agent(World& world, Node& node, const model::ActionRequest& request);

}  // namespace mainstay::simulation
