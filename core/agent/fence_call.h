// SPDX-License-Identifier: Apache-2.0
// Which action a fence agent runs for a call of the cluster. Scripts and plugins share these rules.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/agent/agent_call.h"
#include "core/agent/agent_info.h"

namespace mainstay::agent {

/// The action before pcmk_ACTION_action renames it. "start" is a monitor. A reboot is "off" if the
/// agent has no reboot, or if the power-on is deferred and the agent's reboot is only off and on.
/// "list" is "status" if the agent has only that.
std::string fence_action(const AgentCall& call, const AgentInfo& info);

/// Whether "off" followed by "on" has the same effect as the device's reboot.
bool reboot_is_off_and_on(const AgentCall& call, const AgentInfo& info);

/// The action as the agent gets it.
std::string renamed_fence_action(const AgentCall& call, const AgentInfo& info);

/// The device's parameters for the agent, followed by those that name the target: nodename, nodeid,
/// and the parameter that pcmk_host_argument selects, by default plug or port. `undeclared` is that
/// default for an agent whose metadata has neither; empty: none.
std::vector<std::pair<std::string, std::string>> fence_parameters(
    const AgentCall& call, const AgentInfo& info, const std::string& undeclared = {});

/// The time for all tries, at most the call's timeout. A reboot by an agent that lacks that action
/// has the device's timeout for "off", as in Pacemaker.
std::chrono::milliseconds fence_timeout(const AgentCall& call, const AgentInfo& info);

/// The value of pcmk_ACTION_retries, which includes the first try. Nothing if it is not set.
std::optional<int> configured_tries(const AgentCall& call, const AgentInfo& info);

/// Whether a device without pcmk_host_list and pcmk_host_map can report which nodes it fences.
/// False for an agent that cannot list and always controls the same machine, such as a BMC.
bool can_find_targets(const std::map<std::string, std::string>& parameters, const AgentInfo& info);

/// The result of a call for which the agent must not run; nothing if it must. The code is
/// err_unimplemented if the metadata excludes the action.
std::optional<ActionResult> result_without_agent(const AgentCall& call, const AgentInfo& info);

/// The result of a "status" call that the device has answered.
ActionResult result_of_status(const AgentCall& call, bool is_off);

}  // namespace mainstay::agent
