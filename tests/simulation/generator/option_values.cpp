// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generator/option_values.h"

#include <algorithm>
#include <array>

namespace mainstay::simulation {
namespace {

using enum cib::OptionOwner;

constexpr std::string_view kOfGuest = "The setting `guest` configures the simulated guest node";
constexpr std::string_view kOfAgentHost = "Only the agent host reads it, which is not simulated";
constexpr std::string_view kOnlyInRules = "It is only a name for rules to test";
constexpr std::string_view kIdentifiesOperation = "It identifies the operation";

constexpr auto kLimits = std::to_array<OptionLimit>({
    {cluster, "cluster-name", "", kOnlyInRules},
    {cluster, "fencing-enabled", "", "The setting `fencing` chooses it together with the devices"},
    {cluster, "fencing-timeout", "5s 40s", "No device can fence within 0 s"},
    {cluster, "fencing-watchdog-timeout", "",
     "The setting `fencing` chooses it together with the watchdog devices"},
    {cluster, "no-quorum-policy", "demote fence freeze suicide",
     "The setting of this name chooses `ignore`, which is safe only with fencing-action=off"},
    {cluster, "transition-delay", "2s",
     "Longer delays add up to more than the time for a recovery"},
    {resource, "agent-implementation", "", kOfAgentHost},
    {resource, "allow-data-loss", "", "Only written scenarios have an agent that reports fitness"},
    {resource, "container", "", kOfGuest},
    {resource, "health-check-url", "", kOfAgentHost},
    {resource, "remote-addr", "", kOfGuest},
    {resource, "remote-connect-timeout", "40s", "A simulated guest needs up to 12 s to boot"},
    {resource, "remote-node", "", kOfGuest},
    {resource, "requires", "fencing nothing quorum",
     "`unfencing` is the default with a fabric device, and cannot be met without one"},
    {resource, "resource-stickiness", "10 INFINITY",
     "As in Pacemaker, a negative value has the same effect as 0"},
    {operation, "description", "slow", "Any text will do"},
    {operation, "id", "", kIdentifiesOperation},
    {operation, "interval", "", "The oracle's deadlines depend on the interval of the monitors"},
    {operation, "interval-origin", "2023-11-01", "It must be a date"},
    {operation, "name", "", kIdentifiesOperation},
    {operation, "role", "", kIdentifiesOperation},
    {operation, "start-delay", "3s", "Longer delays add up to more than the time for a recovery"},
    {operation, "timeout", "15s 40s", "A healthy simulated action must not time out"},
    {node, "site-name", "", kOnlyInRules},
});

Args values_of_kind(cib::ValueKind kind) {
  switch (kind) {
    case cib::ValueKind::boolean:
      return {"false", "true"};
    case cib::ValueKind::integer:
      return {"0", "1", "2"};
    case cib::ValueKind::count:
      return {"1", "2", "INFINITY"};
    case cib::ValueKind::score:
      return {"-INFINITY", "-10", "0", "10", "INFINITY"};
    case cib::ValueKind::percentage:
      return {"10%"};
    case cib::ValueKind::time:
      return {"0s", "5s", "40s"};
    default:
      return {cib::words_of(kind).begin(), cib::words_of(kind).end()};
  }
}

}  // namespace

std::span<const OptionLimit> option_limits() {
  return kLimits;
}

Args values_of(const cib::Option& option) {
  const auto* limit = std::ranges::find_if(kLimits, [&](const OptionLimit& each) {
    return each.owner == option.owner && each.name == option.name;
  });
  Args values = limit == kLimits.end() ? values_of_kind(option.kind) : split(limit->values);
  std::erase(values, option.fallback);
  return values;
}

}  // namespace mainstay::simulation
