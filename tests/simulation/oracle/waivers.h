// SPDX-License-Identifier: Apache-2.0
// The options that give up a guarantee on purpose. The manual names each of them.
#pragma once

#include <string_view>

#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

/// Whether the scenario sets such an option for this promise. A scenario with expectations must
/// name the promise in the setting `waive` instead.
bool is_waived(const Scenario& scenario, std::string_view promise);

}  // namespace mainstay::simulation
