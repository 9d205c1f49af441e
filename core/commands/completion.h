// SPDX-License-Identifier: Apache-2.0
// Shell completion of a partial command line.
#pragma once

#include <functional>

#include "core/agent/agent_info.h"
#include "core/cib_edit/snapshot.h"
#include "core/cib_edit/words.h"

namespace mainstay::cli {

/// Each call starts a process, so completion calls only the function that it needs.
struct AgentLookup {
  std::function<Strings()> names;  ///< "ocf:heartbeat:IPaddr2", "stonith:fence_ipmilan"
  std::function<Result<agent::AgentInfo>(const std::string&)> describe;  ///< by full or short name
};

/// `line` reaches from the program's name to the cursor. Returns the completions of its last word,
/// which may be empty: commands, options, resources, nodes, agents, parameters and their values.
Strings completions(const cib_edit::Snapshot& at, const AgentLookup& agents,
                    const std::string& line);

}  // namespace mainstay::cli
