// SPDX-License-Identifier: Apache-2.0
// The kinds of an agent's parameters, from its metadata, for the operation history.
#pragma once

#include <string_view>

#include "core/agent/agent_info.h"
#include "core/model/operation.h"

namespace mainstay::executor::host {

/// As Pacemaker reads meta-data: of an agent with "reload-agent" all parameters that are not
/// reloadable need a restart; of an older one, which has "reload", those that are unique; any other
/// agent needs one for each change. Names that agents use for secrets are taken for such. Pure.
model::ParameterKinds parameter_kinds(const agent::AgentInfo& info);

/// Whether an action's result is compared with later parameters, and so must report their kinds.
bool shows_parameters(std::string_view standard, std::string_view action);

}  // namespace mainstay::executor::host
