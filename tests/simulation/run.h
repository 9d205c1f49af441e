// SPDX-License-Identifier: Apache-2.0
// Runs one scenario from the first boot to the final checks.
#pragma once

#include <optional>

#include "tests/simulation/world/world.h"

namespace mainstay::simulation {

struct Outcome {
  std::optional<Violation> violation;
  Coverage coverage;
};

Outcome run_scenario(const Scenario& scenario, const RunOptions& options);

}  // namespace mainstay::simulation
