// SPDX-License-Identifier: Apache-2.0
// A file of scenarios, each of which may have several variants. README.md describes the syntax.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace mainstay::simulation {

struct ScenarioText {
  std::size_t line = 1;  ///< The line of the file on which the scenario begins.
  std::string text;      ///< The input of parse_scenario().
};

/// Returns every variant of every scenario.
std::vector<ScenarioText> scenarios_in(std::string_view file);

}  // namespace mainstay::simulation
