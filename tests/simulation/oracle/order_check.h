// SPDX-License-Identifier: Apache-2.0
// The promises `order` and `one-action`. An empty text means that there is no violation.
#pragma once

#include <string>

#include "tests/simulation/oracle/action_log.h"

namespace mainstay::simulation {

struct World;

struct Disorder {
  std::string text = {};
  bool is_within_plan = false;  ///< No action of another plan has a part in it.
};

/// Call it before the action changes the world.
Disorder broken_order(World& world, const Action& beginning);
/// Call it when the controller requests the action, because the executor would only queue it.
Disorder concurrent_action(World& world, const Action& requested);
/// A colocation does not order actions, so it must hold only when `online` have settled.
std::string broken_colocation(World& world, const Configuration& configuration,
                              const NodeSet& online);

}  // namespace mainstay::simulation
