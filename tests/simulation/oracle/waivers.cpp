// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/waivers.h"

#include <algorithm>
#include <array>

#include "tests/simulation/generator/initial_cib.h"

namespace mainstay::simulation {
namespace {

struct Waiver {
  std::string_view option;
  std::string_view promise;
};

constexpr auto kWaivers = std::to_array<Waiver>({
    // A lost node is assumed to run nothing.
    {"fencing=none", "split-brain"},
    // An unseen node is assumed to run nothing.
    {"startup-fencing=false", "split-brain"},
    // The resource starts before a lost node is fenced.
    {"requires=quorum", "split-brain"},
    {"requires=nothing", "split-brain"},
    // A failed action is taken for a successful one.
    {"on-fail=ignore", "split-brain"},
    {"on-fail=ignore", "order"},
});

constexpr auto kHidingOptions =
    std::to_array<std::string_view>({"enable-startup-probes=false", "record-pending=false",
                                     "resource-discovery=never", "resource-discovery=exclusive"});

constexpr auto kWithoutUnfencing =
    std::to_array<std::string_view>({"requires=nothing", "requires=quorum", "requires=fencing"});

}  // namespace

bool is_waived(const Scenario& scenario, std::string_view promise) {
  if (scenario.has_expectations()) {
    return std::ranges::count(split(replaced(scenario.setting("waive"), ",", " ")), promise) > 0;
  }
  // With a member of an earlier release, only probes and pending operations show what runs.
  const bool hides_resources =
      std::ranges::any_of(kHidingOptions, [&](auto option) { return scenario.sets(option); });
  if (hides_resources && scenario.has("old-level") && promise != "durability") {
    return true;
  }
  // A live migration that the next transition does not continue leaves its resource active twice.
  if ((promise == "recovery" || promise == "status") && scenario.sets("multiple-active=block") &&
      (scenario.sets("allow-migrate=true") || is_waived(scenario, "split-brain"))) {
    return true;
  }
  // As in Pacemaker, the history of a lost node then counts, and nothing can stop its resources.
  if ((promise == "recovery" || promise == "status") && !has_fencing(scenario) &&
      scenario.sets("shutdown-lock=true")) {
    return true;
  }
  // 0.1.0 cannot fence. A lost node may therefore return with a fence device that has moved.
  if (promise == "recovery" && scenario.sets("old-level=0") &&
      (scenario.sets("on-fail=fence") || scenario.sets("multiple-active=block"))) {
    return true;
  }
  // Such a resource also starts on a node that is still cut off from its data.
  if (promise == "recovery" && !fabric_devices(scenario).empty() &&
      std::ranges::any_of(kWithoutUnfencing, [&](auto option) { return scenario.sets(option); })) {
    return true;
  }
  return std::ranges::any_of(kWaivers, [&](const Waiver& waiver) {
    return waiver.promise == promise && scenario.sets(waiver.option);
  });
}

}  // namespace mainstay::simulation
