// SPDX-License-Identifier: Apache-2.0
// Compares what `mainstay status` shows with the true state of the simulated world.
#pragma once

#include "tests/simulation/oracle/configuration.h"
#include "tests/simulation/oracle/partition_check.h"

namespace mainstay::simulation {

/// Checks that the members agree, and each node and resource that they show or must show.
Checks check_status(World& world, const Configuration& configuration, const Partition& partition);

}  // namespace mainstay::simulation
