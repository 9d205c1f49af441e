// SPDX-License-Identifier: Apache-2.0
// The promises `order` and `one-action`.
#pragma once

#include "tests/simulation/oracle/action_log.h"
#include "tests/simulation/oracle/check.h"

namespace mainstay::simulation {

struct World;

/// Call it before the action changes the world.
Checks check_order(World& world, const Action& beginning);
/// Call it when the controller requests the action, because the executor would only queue it.
Checks check_exclusion(World& world, const Action& requested);
/// A colocation does not order actions, so it must hold only when `members` have settled.
Checks check_colocations(World& world, const Configuration& configuration, const NodeSet& members);

}  // namespace mainstay::simulation
