// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generator/shrink.h"

#include <algorithm>
#include <utility>

#include "tests/simulation/generator/initial_cib.h"

namespace mainstay::simulation {
namespace {

using Candidates = std::vector<Scenario>;

/// Removes halves of the steps, then quarters, and so on. Later steps may keep their time.
void add_fewer_steps(const Scenario& scenario, Candidates& candidates) {
  const auto count = static_cast<std::ptrdiff_t>(scenario.steps.size());
  for (std::ptrdiff_t size = (count + 1) / 2; size > 0; size /= 2) {
    for (std::ptrdiff_t first = 0; first + size <= count; first += size) {
      Scenario smaller = scenario;
      const auto begin = smaller.steps.begin() + first;
      const Duration delay = begin->delay;
      smaller.steps.erase(begin, begin + size);
      candidates.push_back(smaller);
      if (size == 1 && first + 1 < count) {
        (smaller.steps.begin() + first)->delay += delay;
        candidates.push_back(std::move(smaller));
      }
    }
  }
}

void add_less_setup(const Scenario& scenario, Candidates& candidates) {
  candidates.emplace_back(scenario).setup.clear();
  for (std::ptrdiff_t index = 0; index < std::ssize(scenario.setup); ++index) {
    std::vector<Args>& setup = candidates.emplace_back(scenario).setup;
    setup.erase(setup.begin() + index);
  }
}

void add_fewer_settings(const Scenario& scenario, Candidates& candidates) {
  // Watchdog fencing requires three votes.
  const NodeId fewest = has_watchdog(scenario) ? 3 : 2;
  for (NodeId nodes = fewest; nodes < node_count(scenario); ++nodes) {
    candidates.emplace_back(scenario).settings["nodes"] = std::to_string(nodes);
  }
  for (const auto& [name, value] : scenario.settings) {
    // Without `off`, ignoring quorum is unsafe by itself.
    if (name != "nodes" && !(name == "quorum" && node_count(scenario) < fewest) &&
        !(name == "stonith-action" && scenario.setting("no-quorum-policy") == "ignore")) {
      candidates.emplace_back(scenario).settings.erase(name);
    }
  }
}

/// Rounds to whole seconds. The result of rounding again is the same, so shrinking ends.
Duration rounded(Duration time) {
  return std::chrono::round<std::chrono::seconds>(time);
}

void add_simpler_steps(const Scenario& scenario, Candidates& candidates) {
  for (std::size_t index = 0; index < scenario.steps.size(); ++index) {
    const Step& step = scenario.steps[index];
    const auto variant = [&]() -> Step& { return candidates.emplace_back(scenario).steps[index]; };
    if (step.node != 0) {
      variant().trigger.clear();
    }
    variant().delay = Duration{0};
    variant().delay = rounded(step.delay);
    variant().duration = Duration{0};
    variant().duration = rounded(step.duration);
  }
}

}  // namespace

Scenario shrink(Scenario scenario, const std::function<bool(const Scenario&)>& fails) {
  for (bool progress = true; progress;) {
    progress = false;
    for (const auto add :
         {add_fewer_steps, add_less_setup, add_fewer_settings, add_simpler_steps}) {
      // After a success the search resumes at the same position, because earlier ones just failed.
      for (std::size_t position = 0;;) {
        Candidates candidates;
        add(scenario, candidates);
        while (position < candidates.size() &&
               (candidates[position] == scenario || !fails(candidates[position]))) {
          ++position;
        }
        if (position >= candidates.size()) {
          break;
        }
        scenario = std::move(candidates[position]);
        progress = true;
      }
    }
  }
  return scenario;
}

}  // namespace mainstay::simulation
