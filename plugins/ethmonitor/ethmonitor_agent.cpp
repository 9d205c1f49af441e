// SPDX-License-Identifier: Apache-2.0
// ocf:heartbeat:ethmonitor: a node attribute that shows whether a network interface works.
#include <net/if.h>

#include <array>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "plugins/ethmonitor/link_check.h"
#include "plugins/shared/network/kernel_watch.h"
#include "plugins/shared/pseudo/numbers.h"
#include "plugins/shared/pseudo/steps.h"

namespace mainstay::ethmonitor {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;
using std::chrono::seconds;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "interface",
     .shortdesc = "Network interface",
     .longdesc = "The name of the network interface.",
     .required = true,
     .unique = true},
    {.name = "name",
     .shortdesc = "Attribute name",
     .longdesc = "The name of the node attribute. The default is ethmonitor-INTERFACE.",
     .unique = true},
    {.name = "multiplier",
     .shortdesc = "Value for a working interface",
     .longdesc = "The value of the attribute while the interface works. Otherwise the value is 0.",
     .default_value = "1",
     .type = agent::ParameterType::integer},
    {.name = "repeat_count",
     .shortdesc = "Number of checks",
     .longdesc = "The number of consecutive checks that must fail before the attribute becomes 0.",
     .default_value = "5",
     .type = agent::ParameterType::integer},
    {.name = "repeat_interval",
     .shortdesc = "Time between checks",
     .longdesc = "The time in seconds from the beginning of a failed check to the next check.",
     .default_value = "10",
     .type = agent::ParameterType::integer},
    {.name = "pktcnt_timeout",
     .shortdesc = "Time to wait for traffic",
     .longdesc = "The time in seconds that a check waits for an incoming packet before it sends "
                 "ARP requests.",
     .default_value = "5",
     .type = agent::ParameterType::integer},
    {.name = "arping_count",
     .shortdesc = "ARP requests for each neighbor",
     .longdesc = "The number of ARP requests to send to each neighbor.",
     .default_value = "1",
     .type = agent::ParameterType::integer},
    {.name = "arping_timeout",
     .shortdesc = "Time to wait for a neighbor",
     .longdesc = "The time in seconds to wait for the replies of each neighbor.",
     .default_value = "1",
     .type = agent::ParameterType::integer},
    {.name = "arping_cache_entries",
     .shortdesc = "Number of neighbors",
     .longdesc = "The maximum number of neighbors from the ARP cache to try, beginning with the "
                 "most recently confirmed.",
     .default_value = "5",
     .type = agent::ParameterType::integer},
    {.name = "link_status_only",
     .shortdesc = "Check only the carrier",
     .longdesc = "If true, an interface that is up and has a carrier works, even without traffic.",
     .default_value = "false",
     .type = agent::ParameterType::boolean},
});

constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start", .timeout_ms = 60'000},
    {.name = "stop"},
    {.name = "status", .timeout_ms = 60'000, .interval_ms = 10'000},
    {.name = "monitor", .timeout_ms = 60'000, .interval_ms = 10'000},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all"},
});

constexpr agent::Description kDescription{
    .type = "ethmonitor",
    .version = "1.2",
    .shortdesc = "Node attribute for the health of a network interface",
    .longdesc =
        "Sets a node attribute to 0 if a network interface has no carrier, or if it receives no "
        "packets and no neighbor answers. Location rules can use the attribute to move resources "
        "away from the node.",
    .parameters = kParameters,
    .actions = kActions,
    .capabilities = "CAP_NET_RAW",
    .tested_scripts = "4.12=84ca0f650b93 4.16/4.18=8b8945265ea9",
    .script_defaults = "",
};

pseudo::StateFile state_file(const ActionContext& context) {
  return pseudo::StateFile(std::string(context.state_directory()) + "/" +
                           std::string(context.resource_id()));
}

std::string interface(const ActionContext& context) {
  return std::string(context.parameter("interface"));
}

std::string attribute(const ActionContext& context) {
  return pseudo::parameter_or(context, "name", "ethmonitor-" + interface(context));
}

/// Negative if the parameter is invalid.
long number(const ActionContext& context, const char* name) {
  return pseudo::read_number(context.parameter(name)).value_or(-1);
}

/// The result of every action if the native agent cannot use the parameters.
std::optional<ActionResult> refusal(const ActionContext& context) {
  if (interface(context).empty()) {
    return context.refuse("the parameter interface is required");
  }
  for (const agent::Parameter& parameter : kParameters) {
    if (parameter.type == agent::ParameterType::integer && number(context, parameter.name) < 0) {
      return ActionResult::decline(std::string(parameter.name) +
                                   " is not an integer from 0 to 1000000");
    }
  }
  return std::nullopt;
}

/// Repeats a failed check as configured, but not beyond the timeout of the action.
Result<bool> check_repeatedly(const ActionContext& context) {
  const LinkCheck check{.interface = interface(context),
                        .link_status_only = context.is_true("link_status_only"),
                        .traffic_timeout = seconds(number(context, "pktcnt_timeout")),
                        .neighbors = number(context, "arping_cache_entries"),
                        .arping_count = number(context, "arping_count"),
                        .arping_timeout = number(context, "arping_timeout")};
  const auto deadline = context.deadline() - context.timeout() / 20;
  for (long left = number(context, "repeat_count") - 1;; --left) {
    const auto begin = Clock::now();
    auto works = link_works(check, deadline);
    const auto end = Clock::now();
    const auto next = std::max(end, begin + seconds(number(context, "repeat_interval")));
    if (!works || *works || left <= 0 || next + (end - begin) > deadline) {
      return works;
    }
    wait_until(next);
  }
}

ActionResult report(const ActionContext& context) {
  const auto works = check_repeatedly(context);
  if (!works) {
    return ActionResult::failed(works.error().context);
  }
  if (!*works) {
    context.log(agent::LogSeverity::warning,
                "interface " + interface(context) + " has no carrier or receives no packets");
  }
  return pseudo::publish(context, attribute(context),
                         std::to_string(*works ? number(context, "multiplier") : 0));
}

class EthmonitorAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    if (const auto refused = refusal(context)) {
      return *refused;
    }
    const ActionResult marked = pseudo::mark_started(state_file(context));
    return marked.code == OcfExitCode::success ? report(context) : marked;
  }

  ActionResult stop(const ActionContext& context) override {
    if (const auto refused = refusal(context)) {
      return *refused;
    }
    context.delete_attribute(attribute(context));
    return pseudo::mark_stopped(state_file(context));
  }

  ActionResult monitor(const ActionContext& context) override {
    if (const auto refused = refusal(context)) {
      return *refused;
    }
    return state_file(context).exists() ? report(context) : ActionResult::not_running();
  }

  ActionResult validate_all(const ActionContext& context) override {
    if (const auto refused = refusal(context)) {
      return *refused;
    }
    return ::if_nametoindex(interface(context).c_str()) != 0
               ? ActionResult::ok()
               : ActionResult{agent::OcfExitCode::err_args,
                              "interface " + interface(context) + " does not exist"};
  }

  agent::WatchStart watch(const ActionContext& context, const agent::Watcher& watcher) override {
    static network::KernelWatches watches(netlink::Topics::addresses_and_links);
    return refusal(context) ? agent::WatchStart{}
                            : watches.begin({.link_name = interface(context)}, watcher);
  }
};

}  // namespace
}  // namespace mainstay::ethmonitor

MAINSTAY_AGENT_PLUGIN(mainstay::ethmonitor::EthmonitorAgent, mainstay::ethmonitor::kDescription)
