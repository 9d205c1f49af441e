// SPDX-License-Identifier: Apache-2.0
// Makes the scenario of a seed: its configuration, its faults and its commands.
#pragma once

#include <cstdint>

#include "tests/simulation/generated/scenario.h"

namespace mainstay::generated {

Scenario generate(std::uint64_t seed);

}  // namespace mainstay::generated
