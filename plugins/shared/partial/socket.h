// SPDX-License-Identifier: Apache-2.0
// Sockets that an observation uses within its timeout.
#pragma once

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_process.h"

namespace mainstay::partial {

/// Waits for events of poll(). Returns false if the action's time is nearly over.
bool await(const agent::ActionContext& context, int socket, short events);

/// Whether a connected Unix socket leads to a listener that this running process has opened. False
/// for any other kind of socket.
bool is_connected_to(int socket, const agent::Process& server);

}  // namespace mainstay::partial
