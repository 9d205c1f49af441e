// SPDX-License-Identifier: Apache-2.0
// Reports when a directory entry is created, removed or renamed.
#pragma once

#include <string>

#include "core/agent/mainstay_agent.h"

namespace mainstay::symlinks {

/// All watches of the process share one inotify instance, because the kernel limits the instances
/// of a user to 128 by default. Threading: any.
agent::WatchStart watch_name(const std::string& directory, const std::string& name,
                             const agent::Watcher& watcher);

}  // namespace mainstay::symlinks
