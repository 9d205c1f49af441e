// SPDX-License-Identifier: Apache-2.0
// How the agent host of a plugin or of the scripts is started.
#pragma once

#include <string>

#include "core/executor/agent_executor.h"
#include "core/executor/host_slot.h"

namespace mainstay::executor {

/// `host` is a Route::host.
HostSlot::Setup host_setup(const AgentExecutorOptions& options, const Catalog& catalog,
                           const std::string& host);

/// The last component of a path.
std::string file_name(const std::string& path);

}  // namespace mainstay::executor
