// SPDX-License-Identifier: Apache-2.0
// The options that give up a guarantee on purpose. The manual names each of them.
#pragma once

#include "tests/simulation/oracle/check.h"

namespace mainstay::simulation {

struct World;

/// Names such an option if the scenario has set it by now, and if it reaches the check's resource.
/// A scenario with expectations must name the promise in the setting `waive` instead.
Exception waiver_of(const World& world, const Check& check);

}  // namespace mainstay::simulation
