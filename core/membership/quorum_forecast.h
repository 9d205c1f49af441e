// SPDX-License-Identifier: Apache-2.0
// Whether the partition keeps its quorum when some of its nodes stop.
#pragma once

#include <string>
#include <vector>

#include "core/membership/quorum_table.h"

namespace mainstay::membership {

/// In a list of nodes, the node whose corosync gave the facts.
inline constexpr const char* kLocalNode = ".";

/// The exit code of `mainstay-quorum without NODE…` if loses_quorum() is true.
inline constexpr int kExitLosesQuorum = 3;

/// True if the partition has quorum, and the nodes that remain after `leaving` have stopped have
/// too few votes. False if no node remains, because no node is then left without quorum.
bool loses_quorum(const QuorumFacts& facts, const std::vector<std::string>& leaving);

}  // namespace mainstay::membership
