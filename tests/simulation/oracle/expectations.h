// SPDX-License-Identifier: Apache-2.0
// The steps "expect" and "await", with which a written scenario states its outcome. README.md has
// the syntax.
#pragma once

#include "tests/simulation/world/world.h"

namespace mainstay::simulation {

/// Runs the world for as long as the step requires. Reports a violation of "expectation" if the
/// step fails.
void check_expectation(World& world, const Node& node, const Step& step);

}  // namespace mainstay::simulation
