// SPDX-License-Identifier: Apache-2.0
// Finds the Pacemaker command-line tools of the cluster manager that runs the agent.
#pragma once

#include <string>

#include "core/agent/mainstay_agent.h"
#include "core/base/own_program.h"

namespace mainstay::process {

/// The path of mainstay's implementation of a tool. If another cluster manager runs the agent as an
/// executable, the result is the plain name, so that PATH selects the tool of that manager.
inline std::string cluster_tool(const agent::ActionContext& context, const std::string& name) {
  const std::string directory = context.is_last() ? "" : tools_directory();
  return directory.empty() ? name : directory + "/" + name;
}

}  // namespace mainstay::process
