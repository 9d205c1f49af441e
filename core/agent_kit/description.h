// SPDX-License-Identifier: Apache-2.0
// `resource describe`.
#pragma once

#include <string>

#include "core/agent/agent_info.h"

namespace mainstay::cli {

std::string description_text(const agent::AgentInfo& info, const std::string& name);
/// The data for a form with its parameters.
std::string description_json(const agent::AgentInfo& info, const std::string& name);

}  // namespace mainstay::cli
