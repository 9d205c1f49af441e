// SPDX-License-Identifier: Apache-2.0
// Makes a failing scenario as short and simple as it can be.
#pragma once

#include <functional>

#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

/// In the result, `fails` no longer holds after any single simplification of a step or a setting.
Scenario shrink(Scenario scenario, const std::function<bool(const Scenario&)>& fails);

}  // namespace mainstay::simulation
