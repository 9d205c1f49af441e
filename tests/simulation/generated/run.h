// SPDX-License-Identifier: Apache-2.0
// Runs one scenario from the first boot to the final checks.
#pragma once

#include <optional>

#include "tests/simulation/generated/world.h"

namespace mainstay::generated {

std::optional<Violation> run_scenario(const Scenario& scenario, const RunOptions& options);

}  // namespace mainstay::generated
