// SPDX-License-Identifier: Apache-2.0
// The common steps of agents that consist of a state file and node attributes.
#pragma once

#include <chrono>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "plugins/shared/pseudo/state_file.h"

namespace mainstay::pseudo {

/// The value of a parameter. As in a script, an empty value selects the default.
std::string parameter_or(const agent::ActionContext& context, std::string_view name,
                         std::string fallback);

/// The file in the parameter `state`, or /var/run/PREFIX-RESOURCE.state. The instances of an
/// anonymous clone share the default file.
StateFile state_file_of(const agent::ActionContext& context, const std::string& prefix);

agent::ActionResult mark_started(const StateFile& file);
agent::ActionResult mark_stopped(const StateFile& file);

/// For validate-all, which checks the node only at level 10. Returns `code` if the directory of the
/// file is not writable.
agent::ActionResult check_directory(const agent::ActionContext& context, const StateFile& file,
                                    agent::OcfExitCode code);

/// Sets a node attribute.
agent::ActionResult publish(const agent::ActionContext& context, const std::string& name,
                            const std::string& value, std::chrono::milliseconds dampening = {});

}  // namespace mainstay::pseudo
