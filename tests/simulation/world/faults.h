// SPDX-License-Identifier: Apache-2.0
// Injects the faults that steps name.
#pragma once

#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

class Node;
struct World;

/// Returns false if the step does not name a fault.
bool inject_fault(World& world, Node& node, const Step& step);

}  // namespace mainstay::simulation
