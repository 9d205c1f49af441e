// SPDX-License-Identifier: Apache-2.0
// What the DC tells the scheduler and the planner about the nodes. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/controller/context/context.h"
#include "core/planner/situation.h"

namespace mainstay::controller {

/// A copy of the CIB with what the scheduler cannot read from it; none if the CIB will do. `alone`,
/// here and below: this node has left its cluster.
std::optional<cib::Document> document_for_plan(const Context& node, bool alone);
/// See planner::Situation.
std::set<std::string> nodes_without_executor(const Context& node, bool alone);
std::set<std::string> returning_nodes(const Context& node);
std::vector<planner::UnseenHost> unseen_hosts(const Context& node);

}  // namespace mainstay::controller
