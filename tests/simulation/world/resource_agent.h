// SPDX-License-Identifier: Apache-2.0
// The OCF agent of all simulated resources. Like a database, its service is launched at the
// beginning of a start, outlives the agent, and is reported as running only when it is ready.
#pragma once

#include "tests/simulation/world/agent_run.h"

namespace mainstay::simulation {

class Node;
struct World;

AgentRun run_resource_agent(World& world, Node& node, AgentContext& context,
                            const model::ActionRequest& request);

}  // namespace mainstay::simulation
