// SPDX-License-Identifier: Apache-2.0
// The private attributes in which a node reports why its actions are slow.
#pragma once

namespace mainstay::model {

/// Set while a command runs an agent on the node. The cluster's actions may then wait in the queue.
inline constexpr const char* kTurnAttribute = "#mainstay-turn";

/// Set while the node's load exceeds load-threshold: how many actions it can run concurrently.
inline constexpr const char* kActionLimitAttribute = "#mainstay-action-limit";

}  // namespace mainstay::model
