// SPDX-License-Identifier: Apache-2.0
// The options that give up a guarantee on purpose. The manual names each of them.
#pragma once

#include <string_view>

#include "tests/simulation/generated/scenario.h"

namespace mainstay::generated {

/// Whether the scenario sets such an option for this promise.
bool is_waived(const Scenario& scenario, std::string_view promise);

}  // namespace mainstay::generated
