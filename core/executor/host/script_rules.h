// SPDX-License-Identifier: Apache-2.0
// The rules that make a plugin interpret its parameters as its script does. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/agent/agent_info.h"

namespace mainstay::executor::host {

using ParameterValues = std::map<std::string, std::string>;

/// The defaults of a script that are not the plugin's. They apply to parameters that are not set.
struct DifferingDefaults {
  ParameterValues adopted;      ///< the plugin receives them as if they were configured
  ParameterValues unsupported;  ///< the plugin would ignore them, so the script must run
};

/// `known`: the plugin's Description::script_defaults. Without it, nothing is unsupported.
DifferingDefaults compare_defaults(const agent::AgentInfo& plugin, const agent::AgentInfo& script,
                                   std::optional<std::string_view> known);

/// The name of a boolean parameter of the plugin whose value is neither true nor false for a
/// script; empty if there is none.
std::string unclear_boolean(const agent::AgentInfo& plugin, const ParameterValues& parameters);

}  // namespace mainstay::executor::host
