// SPDX-License-Identifier: Apache-2.0
// Runs an action of a resource's agent for an administrator, on this node or on another one.
#pragma once

#include <string>
#include <string_view>

#include "core/agent/agent_info.h"
#include "core/client/invocation.h"
#include "core/hosts/verbs.h"

namespace mainstay::cli {

struct AgentCommand {
  std::string resource;
  std::string action;
  Options arguments = {};
  std::string node = {};  ///< empty: this node
};

std::string encode(const AgentCommand& command);
/// Errors: invalid_input.
Result<AgentCommand> decode_agent_command(std::string_view json);

/// The action as the agent describes it. Its description is empty unless it is a command. Errors:
/// an action that is reserved for the cluster, an unknown node, or an argument that the command
/// does not accept.
Result<agent::ActionInfo> check_agent_command(const Invocation& invocation, const Snapshot& at,
                                              const AgentCommand& command);

/// The output has one line with the agent's result. Errors: the action could not run, or timed out.
Result<HostOutcome> run_agent_command(const Invocation& invocation, const Snapshot& at,
                                      const AgentCommand& command,
                                      const agent::ActionInfo& declared = {});

}  // namespace mainstay::cli
