// SPDX-License-Identifier: Apache-2.0
// Compares what `mainstay status` shows with the true state of the simulated world.
#pragma once

#include <string>

#include "tests/simulation/oracle/configuration.h"

namespace mainstay::simulation {

struct World;

/// Names a difference on one of `members`, which form a settled quorate partition; empty if there
/// is none.
std::string untrue_status(World& world, const Configuration& configuration, const NodeSet& members);

}  // namespace mainstay::simulation
