// SPDX-License-Identifier: Apache-2.0
// The attributes in which a node reports its own circumstances.
#pragma once

namespace mainstay::model {

/// Set while a command runs an agent on the node. The cluster's actions may then wait in the queue.
inline constexpr const char* kTurnAttribute = "#mainstay-turn";

/// Set while actions wait in the node's queue for others that are within their timeouts.
inline constexpr const char* kBacklogAttribute = "#mainstay-backlog";

/// Set while the node's load exceeds load-threshold: how many actions it can run concurrently.
inline constexpr const char* kActionLimitAttribute = "#mainstay-action-limit";

/// Set when an administrator forces quorum on the node, until it is part of a majority. It is not
/// private, so it outlasts a restart of the daemon.
inline constexpr const char* kForcedQuorumAttribute = "#mainstay-forced-quorum";

}  // namespace mainstay::model
