// SPDX-License-Identifier: Apache-2.0
// The situations in which no resource is certain to recover without the administrator.
#pragma once

#include "tests/simulation/generator/scenario.h"
#include "tests/simulation/oracle/check.h"

namespace mainstay::simulation {

struct World;

/// Names such a situation of the quorate partition `members`. The administrator can repair it.
Exception obstacle_of(World& world, const NodeSet& members);
/// Names one that the simulated administrator does not repair. It can also be a passing state, so
/// it counts only when the time for a recovery has ended.
Exception deadlock_of(World& world);

}  // namespace mainstay::simulation
