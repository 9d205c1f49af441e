// SPDX-License-Identifier: Apache-2.0
// Injects the faults that steps name.
#pragma once

#include "tests/simulation/generated/scenario.h"

namespace mainstay::generated {

class Node;
struct World;

/// Returns false if the step does not name a fault.
bool inject_fault(World& world, Node& node, const Step& step);

}  // namespace mainstay::generated
