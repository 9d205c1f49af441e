// SPDX-License-Identifier: Apache-2.0
// Runs a call for a fence device with a plugin.
#pragma once

#include "core/agent/agent_call.h"
#include "core/agent/agent_info.h"

namespace mainstay::executor::host {

/// A plugin switches and reports the power. Any other action is declined, so that the script runs
/// it. Without a script, a reboot is "off" followed by "on". `info` describes the plugin.
agent::ActionResult run_fence_plugin(agent::PluginInstance& plugin, const agent::AgentCall& call,
                                     const agent::AgentInfo& info, const agent::LogSink& log);

}  // namespace mainstay::executor::host
