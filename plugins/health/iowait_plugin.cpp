// SPDX-License-Identifier: Apache-2.0
// ocf:pacemaker:HealthIOWait: node health from the I/O wait time of the CPUs.
#include <array>

#include "plugins/health/health_agent.h"

namespace mainstay::health {
namespace {

constexpr Metric kMetric{
    .counter = &CpuTimes::iowait,
    .is_bad_when_low = false,
    .attribute = "#health-iowait",
    .dampening = std::chrono::seconds(5),
    .state_prefix = "HealthIoWait",
    .default_yellow_limit = "10",
    .default_red_limit = "15",
};

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "state",
     .shortdesc = "State file",
     .longdesc = "The file that exists while the resource is running. The default is "
                 "/var/run/HealthIoWait-RESOURCE.state.",
     .unique = true},
    {.name = "yellow_limit",
     .shortdesc = "Limit for yellow",
     .longdesc = "The attribute is yellow if the I/O wait time is above this percentage.",
     .default_value = kMetric.default_yellow_limit,
     .type = agent::ParameterType::integer},
    {.name = "red_limit",
     .shortdesc = "Limit for red",
     .longdesc = "The attribute is red if the I/O wait time is above this percentage.",
     .default_value = kMetric.default_red_limit,
     .type = agent::ParameterType::integer},
});

constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start", .timeout_ms = 10'000},
    {.name = "stop", .timeout_ms = 10'000},
    {.name = "monitor", .timeout_ms = 10'000, .interval_ms = 10'000},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all", .timeout_ms = 10'000},
});

constexpr agent::Description kDescription{
    .provider = "pacemaker",
    .type = "HealthIOWait",
    .version = "1.2",
    .shortdesc = "Node health from I/O wait time",
    .longdesc =
        "Sets the node attribute #health-iowait to green, yellow or red, depending on the I/O wait "
        "time of the CPUs.",
    .parameters = kParameters,
    .actions = kActions,
    .capabilities = "",
    .tested_scripts = "2.1.5=8aa6474eec01 3.0.0=174c814f868d 3.0.3=53f1d9fb3732",
    .script_defaults = "state dampening=5s",
};

struct IoWaitAgent final : HealthAgent {
  IoWaitAgent() : HealthAgent(kMetric) {}
};

}  // namespace
}  // namespace mainstay::health

MAINSTAY_AGENT_PLUGIN(mainstay::health::IoWaitAgent, mainstay::health::kDescription)
