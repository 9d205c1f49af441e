// SPDX-License-Identifier: Apache-2.0
// The promises about the state that a quorate partition must reach when all faults have ended.
#pragma once

#include "tests/simulation/generator/scenario.h"
#include "tests/simulation/oracle/check.h"

namespace mainstay::simulation {

struct World;

struct Partition {
  NodeSet members;
  Exception obstacle;        ///< From obstacles.h.
  bool is_repaired = false;  ///< All nodes are up, and the failures are cleaned up.
};

/// Checks `recovery`, `status` and the colocations of `order`. Each result has its own exception
/// or waiver, so that none hides another.
Checks check_partition(World& world, const Partition& partition);

}  // namespace mainstay::simulation
