// SPDX-License-Identifier: Apache-2.0
// The metadata of ocf:pacemaker:remote. The controller runs its actions, so it has no plugin.
#pragma once

#include "core/agent/agent_info.h"

namespace mainstay::executor::host {

inline constexpr const char* kConnectionAgent = "ocf:pacemaker:remote";

/// Has the parameters, actions and timeouts of Pacemaker's agent.
agent::AgentInfo describe_connection_agent();

}  // namespace mainstay::executor::host
