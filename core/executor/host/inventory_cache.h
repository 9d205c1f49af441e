// SPDX-License-Identifier: Apache-2.0
// The daemon's inventory of the plugins, kept for commands. An inventory costs a process for each
// plugin.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/executor/host/inventory.h"

namespace mainstay::executor::host {

/// Changes when one of the plugin files is added, removed or written.
std::string plugins_stamp(const std::vector<std::string>& files);

/// `stamp` must be from before the inventory was taken. Does nothing after an error, for example
/// on a node that has never run mainstayd since it booted.
void save_inventory(const std::string& path, const std::string& stamp, const Inventory& inventory);

/// The saved plugins that may serve the agent. Nothing if no inventory has this stamp.
std::optional<Inventory> load_inventory(const std::string& path, const std::string& stamp,
                                        const model::AgentName& agent);

}  // namespace mainstay::executor::host
