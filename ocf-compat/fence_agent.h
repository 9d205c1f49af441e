// SPDX-License-Identifier: Apache-2.0
// Fence agents as Debian and others ship them: options on stdin, never on a command line, where
// everybody could read a password.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "core/agent/agent_call.h"
#include "core/agent/agent_info.h"
#include "core/base/result.h"
#include "ocf-compat/environment.h"
#include "ocf-compat/shell_agent.h"

namespace mainstay::ocf {

/// DIRECTORY/fence_X; empty if the name is none of a fence agent.
std::string fence_agent_path(const Installation& installation, const std::string& type);
std::vector<std::string> list_fence_agents(const Installation& installation);
Result<agent::AgentInfo> describe_fence_agent(const Installation& installation,
                                              const std::string& type,
                                              std::chrono::milliseconds timeout = kMetadataTimeout);

/// What the agent reads for one action: its own parameters, without those of the cluster, the
/// target and last, since the last counts, the action. An agent that knows no reboot is told to
/// switch off. Errors: a value that would be read as two lines.
Result<std::string> fence_options(const agent::AgentCall& call, const agent::AgentInfo& info);

/// Runs off, on, reboot, list, status or monitor; "start" is a monitor. `meta` says what to fence:
/// fence_target, and fence_port for what the device calls it; list and status succeed if the device
/// knows it. core/agent/fence_call.h decides the action.
/// A failure is tried again as often as
/// pcmk_ACTION_retries says, in the time that is left. Threading: any thread.
ShellOutcome run_fence_agent(const agent::AgentCall& call, const agent::AgentInfo& info,
                             const Installation& installation,
                             const std::function<void(int)>& on_group, const agent::LogSink& log);

}  // namespace mainstay::ocf
