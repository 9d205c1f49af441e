// SPDX-License-Identifier: Apache-2.0
// The cluster's options as Pacemaker's daemons describe them to other tools.
#pragma once

#include <string>
#include <vector>

#include "core/agent/agent_info.h"
#include "core/cib/options.h"

namespace mainstay::cli::crm {

/// One parameter for each name of the option.
std::vector<agent::ParameterInfo> parameters_for(const cib::Option& option);

/// The parameters of all fencing devices, as those of an agent with this name.
agent::AgentInfo fencing_parameters(const std::string& name);

/// OCF 1.1 meta-data of what that daemon ("pacemaker-schedulerd") would read. Those of
/// pacemaker-based, -controld and -schedulerd together have each option once.
std::string daemon_metadata(const std::string& daemon);

}  // namespace mainstay::cli::crm
