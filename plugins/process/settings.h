// SPDX-License-Identifier: Apache-2.0
// The parameters of ocf:mainstay:process. An invalid value throws, which ends the action with
// err_configured.
#pragma once

#include <optional>
#include <string>
#include <variant>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_program.h"

namespace mainstay::process_agent {

/// The words of a command, which must begin with an absolute path. Empty if the parameter is.
agent::CommandLine command_parameter(const agent::ActionContext& context, const char* name);

/// An absolute path. Empty if the parameter is.
std::string path_parameter(const agent::ActionContext& context, const char* name);

/// The parameter stop_signal, or nothing if it is invalid. Does not throw.
std::optional<int> configured_signal(const agent::ActionContext& context);

/// The credentials, the directory and the environment. Returns err_installed if the user or the
/// group does not exist on this node.
std::variant<agent::ProgramOptions, agent::ActionResult> program_options(
    const agent::ActionContext& context);

}  // namespace mainstay::process_agent
