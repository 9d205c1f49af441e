// SPDX-License-Identifier: Apache-2.0
// Draws the steps of a scenario.
#pragma once

#include <cstdint>

#include "tests/simulation/generator/command_generator.h"

namespace mainstay::simulation {

enum class Theme : std::uint8_t {
  faults,             ///< Several faults and commands overlap.
  actions_in_flight,  ///< A step provokes a slow action, and the next ones hit that action.
  routine,            ///< A settled cluster gets commands that are no cause for a disruption.
};

void add_steps(Random& random, CommandGenerator& commands, Theme theme, Scenario& scenario);

}  // namespace mainstay::simulation
