// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generator/scenario_file.h"

#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {
namespace {

/// The first setting that has alternatives, such as "nodes=2|3"; empty if there is none.
std::string open_choice(std::string_view text) {
  while (!text.empty()) {
    if (const std::string_view line = take_until(text, '\n'); line.starts_with("seed=")) {
      for (const std::string& setting : split(line)) {
        if (setting.find('|') != std::string::npos) {
          return setting;
        }
      }
    }
  }
  return {};
}

void add_variants(const ScenarioText& scenario, std::vector<ScenarioText>& all) {
  const std::string choice = open_choice(scenario.text);
  if (choice.empty()) {
    all.push_back(scenario);
    return;
  }
  std::string_view values = choice;
  const std::string name(take_until(values, '='));
  const bool is_variable =
      !is_setting(name) && name != "seed" && scenario.text.find("$" + name) != std::string::npos;
  while (!values.empty()) {
    const std::string value(take_until(values, '|'));
    const std::string chosen = replaced(
        scenario.text, choice, is_variable ? "" : choice.substr(0, name.size() + 1) + value);
    add_variants({scenario.line, replaced(chosen, "$" + name, value)}, all);
  }
}

}  // namespace

std::vector<ScenarioText> scenarios_in(std::string_view file) {
  std::vector<ScenarioText> all;
  ScenarioText scenario;
  for (std::size_t number = 1; !file.empty(); ++number) {
    if (const std::string_view line = take_until(file, '\n'); line == "---") {
      add_variants(scenario, all);
      scenario = {number + 1, {}};
    } else {
      scenario.text.append(line).push_back('\n');
    }
  }
  add_variants(scenario, all);
  return all;
}

}  // namespace mainstay::simulation
