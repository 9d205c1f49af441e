// SPDX-License-Identifier: Apache-2.0
// Shows what nodes report about their agents: builds, progress, error output and details.
#pragma once

#include <string>
#include <vector>

#include "core/base/json.h"
#include "core/model/cluster_state.h"
#include "core/model/cluster_status.h"

namespace mainstay::report {

/// The agent's last error lines of a failed action; empty if its node reports none.
std::vector<std::string> error_output(const model::ClusterState& state,
                                      const model::FailedOperation& failed,
                                      const model::PrivateAttributes& reports);

/// The actions in flight, each with its agent's progress text.
std::vector<std::string> actions_with_progress(const model::ClusterStatus& cluster);

/// One line for each instance with details: "db on node2: follows node1; lag_seconds=0".
std::vector<std::string> detail_lines(const model::ClusterState& state,
                                      const model::PrivateAttributes& reports);
OrderedJson details_json(const model::ClusterState& state, const model::PrivateAttributes& reports);

/// `agent list`: the builds of the plugins that the nodes have loaded.
std::string plugin_builds_text(const model::PrivateAttributes& reports);
std::string plugin_builds_json(const model::PrivateAttributes& reports);

}  // namespace mainstay::report
