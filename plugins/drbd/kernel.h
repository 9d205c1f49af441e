// SPDX-License-Identifier: Apache-2.0
// Reads and watches the state of a DRBD resource through generic netlink. Never loads the module.
#pragma once

#include <string>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "plugins/drbd/messages.h"

namespace mainstay::drbd {

/// The objects of a resource. The list is empty if the resource is down, after an error, and for
/// any other version than DRBD 8.4, which is the only one that the tests run.
std::vector<ObjectState> read_objects(const agent::ActionContext& context,
                                      const std::string& resource);

/// Reports each change of a role, disk state or connection state, but not the progress of a resync.
agent::WatchStart watch_resource(const agent::ActionContext& context, const std::string& resource,
                                 const agent::Watcher& watcher);

}  // namespace mainstay::drbd
