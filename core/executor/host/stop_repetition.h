// SPDX-License-Identifier: Apache-2.0
// A failed stop costs the node, so the stop of a plugin uses all its time before it fails.
#pragma once

#include <functional>

#include "core/agent/agent_call.h"

namespace mainstay::executor::host {

/// Returns the result of `attempt`. If `call` is a stop of the cluster that fails with the generic
/// error, `attempt` is repeated for as long as another attempt fits before the deadline.
agent::ActionResult with_repeated_stop(const agent::AgentCall& call, const agent::LogSink& log,
                                       const std::function<agent::ActionResult()>& attempt);

}  // namespace mainstay::executor::host
