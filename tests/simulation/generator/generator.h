// SPDX-License-Identifier: Apache-2.0
// Makes the scenario of a seed: its configuration, its faults and its commands.
#pragma once

#include <cstdint>

#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

Scenario generate(std::uint64_t seed);

}  // namespace mainstay::simulation
