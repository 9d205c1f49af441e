// SPDX-License-Identifier: Apache-2.0
// ocf:pacemaker:HealthCPU: node health from the idle time of the CPUs.
#include <array>

#include "plugins/health/health_agent.h"

namespace mainstay::health {
namespace {

constexpr Metric kMetric{
    .counter = &CpuTimes::idle,
    .is_bad_when_low = true,
    .attribute = "#health-cpu",
    .dampening = std::chrono::seconds(30),
    .state_prefix = "HealthCPU",
    .default_yellow_limit = "50",
    .default_red_limit = "10",
};

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "state",
     .shortdesc = "State file",
     .longdesc = "The file that exists while the resource is running. The default is "
                 "/var/run/HealthCPU-RESOURCE.state.",
     .unique = true},
    {.name = "yellow_limit",
     .shortdesc = "Limit for yellow",
     .longdesc = "The attribute is yellow if the idle time is below this percentage.",
     .default_value = kMetric.default_yellow_limit,
     .type = agent::ParameterType::integer,
     .reloadable = true},
    {.name = "red_limit",
     .shortdesc = "Limit for red",
     .longdesc = "The attribute is red if the idle time is below this percentage.",
     .default_value = kMetric.default_red_limit,
     .type = agent::ParameterType::integer,
     .reloadable = true},
});

constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start", .timeout_ms = 10'000},
    {.name = "stop", .timeout_ms = 10'000},
    {.name = "monitor", .timeout_ms = 10'000, .interval_ms = 10'000},
    {.name = "reload-agent"},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all", .timeout_ms = 10'000},
});

constexpr agent::Description kDescription{
    .provider = "pacemaker",
    .type = "HealthCPU",
    .version = "1.1",
    .shortdesc = "Node health from idle time",
    .longdesc =
        "Sets the node attribute #health-cpu to green, yellow or red, depending on the idle time "
        "of the CPUs.",
    .parameters = kParameters,
    .actions = kActions,
    .capabilities = "",
    .tested_scripts = "2.1.5=f4b901c0e3b1 3.0.0=78b02f007882 3.0.3=22667bc8f499",
    .script_defaults = "state dampening=30s",
};

struct CpuAgent final : HealthAgent {
  CpuAgent() : HealthAgent(kMetric) {}
};

}  // namespace
}  // namespace mainstay::health

MAINSTAY_AGENT_PLUGIN(mainstay::health::CpuAgent, mainstay::health::kDescription)
