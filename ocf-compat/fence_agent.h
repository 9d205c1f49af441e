// SPDX-License-Identifier: Apache-2.0
// Fence agents as Debian and others ship them. Options go to stdin, never on a command line, where
// every user could read a password.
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

/// The agent's input for one action: its own parameters without those of the cluster, the target,
/// and the action. The action is last, because the last value counts. An agent without a reboot
/// action gets "off". Errors: a value that would be read as two lines.
Result<std::string> fence_options(const agent::AgentCall& call, const agent::AgentInfo& info);

/// Runs off, on, reboot, list, status or monitor; "start" is a monitor. `meta` has the target:
/// fence_target, and fence_port for the device's name for it. list and status succeed if the device
/// has that target. core/agent/fence_call.h decides the action. A failure is retried as
/// pcmk_ACTION_retries specifies, in the time that is left. Threading: any thread.
ShellOutcome run_fence_agent(const agent::AgentCall& call, const agent::AgentInfo& info,
                             const Installation& installation,
                             const std::function<void(int)>& on_group, const agent::LogSink& log);

}  // namespace mainstay::ocf
