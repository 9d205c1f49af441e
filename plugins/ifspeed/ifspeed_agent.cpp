// SPDX-License-Identifier: Apache-2.0
// ocf:pacemaker:ifspeed: a node attribute for the speed of a network interface.
#include <linux/rtnetlink.h>

#include <array>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "netlink/kernel_netlink.h"
#include "plugins/ifspeed/link_speed.h"
#include "plugins/shared/network/interface_choice.h"
#include "plugins/shared/pseudo/numbers.h"
#include "plugins/shared/pseudo/steps.h"

namespace mainstay::ifspeed {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;
using pseudo::parameter_or;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "name",
     .shortdesc = "Attribute name",
     .longdesc = "The name of the node attribute.",
     .default_value = "ifspeed",
     .unique = true},
    {.name = "iface",
     .shortdesc = "Network interface",
     .longdesc = "The network interface. Either iface or ip is required.",
     .default_value = "",
     .unique = true},
    {.name = "ip",
     .shortdesc = "IP address",
     .longdesc = "An IPv4 or IPv6 address. If iface is not set, the agent uses the interface of "
                 "the network that contains this address.",
     .default_value = "",
     .unique = true},
    {.name = "bridge_ports",
     .shortdesc = "Bridge ports",
     .longdesc = "The ports that count for the speed of a bridge, separated by spaces. The value "
                 "\"detect\" selects the ports whose designated bridge is the root bridge.",
     .default_value = "detect",
     .unique = true},
    {.name = "weight_base",
     .shortdesc = "Value for 1 Gbit/s",
     .longdesc = "The value of the attribute for a speed of 1 Gbit/s.",
     .default_value = "1000",
     .type = agent::ParameterType::integer},
    {.name = "dampen",
     .shortdesc = "Dampening",
     .longdesc = "The time in seconds that the cluster waits for further changes before it writes "
                 "the value.",
     .default_value = "5",
     .type = agent::ParameterType::time},
    {.name = "debug",
     .shortdesc = "Verbose logging",
     .longdesc = "If \"true\", each monitor logs the speed.",
     .default_value = "false"},
});

constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start", .timeout_ms = 30'000},
    {.name = "stop", .timeout_ms = 30'000},
    {.name = "monitor", .timeout_ms = 30'000, .interval_ms = 10'000},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all", .timeout_ms = 30'000},
});

constexpr agent::Description kDescription{
    .provider = "pacemaker",
    .type = "ifspeed",
    .version = "1.1",
    .shortdesc = "Node attribute for the speed of a network interface",
    .longdesc =
        "Sets a node attribute from the speed of a network interface. For a bond, a bridge "
        "or a VLAN, the agent uses the underlying interfaces that carry traffic.",
    .parameters = kParameters,
    .actions = kActions,
    .capabilities = "",
    .tested_scripts = "2.1.5=b592d7717717 3.0.0/3.0.3=b4c82be7c31a",
    .script_defaults = "",
};

pseudo::StateFile state_file(const ActionContext& context) {
  return pseudo::StateFile(std::string(context.state_directory()) + "/ifspeed-" +
                           std::string(context.resource_id()));
}

std::string attribute(const ActionContext& context) {
  return parameter_or(context, "name", "ifspeed");
}

std::optional<long> weight(const ActionContext& context) {
  return pseudo::read_number(parameter_or(context, "weight_base", "1000"));
}

std::optional<std::chrono::milliseconds> dampening(const ActionContext& context) {
  return pseudo::read_interval(parameter_or(context, "dampen", "5"));
}

/// The interface on which IPaddr2 would add the address; empty if there is none.
std::string interface_for(const netlink::IpAddress& ip) {
  const auto borrowed = netlink::KernelNetlinkPool().borrow();
  if (!borrowed) {
    return "";
  }
  netlink::Netlink& kernel = **borrowed;
  network::WantedAddress wanted;
  wanted.ip_text = ip.text();
  wanted.ip = ip;
  network::Surroundings routes;
  routes.main_routes = kernel.routes(ip.family(), RT_TABLE_MAIN).value_or({});
  routes.local_routes = kernel.routes(ip.family(), RT_TABLE_LOCAL).value_or({});
  const auto chosen = network::choose_interface(wanted, routes);
  const auto* choice = std::get_if<network::Choice>(&chosen);
  return choice != nullptr && choice->link ? kernel.find_link(*choice->link).value_or({}).name : "";
}

/// The parameters must be valid.
ActionResult report(const ActionContext& context) {
  std::string interface(context.parameter("iface"));
  if (interface.empty()) {
    interface = interface_for(*netlink::IpAddress::parse(context.parameter("ip")));
  }
  if (interface.empty()) {
    return ActionResult::failed("cannot find the network interface for " +
                                std::string(context.parameter("ip")));
  }
  const long speed = link_speed(interface, parameter_or(context, "bridge_ports", "detect"));
  if (context.is_true("debug")) {
    context.log(agent::LogSeverity::info,
                "the speed of " + interface + " is " + std::to_string(speed) + " Mbit/s");
  }
  return pseudo::publish(context, attribute(context),
                         std::to_string(speed * *weight(context) / 1000), *dampening(context));
}

class IfspeedAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    ActionResult result = validate_all(context);
    if (result.code == OcfExitCode::success) {
      result = pseudo::mark_started(state_file(context));
    }
    return result.code == OcfExitCode::success ? report(context) : result;
  }

  ActionResult stop(const ActionContext& context) override {
    context.delete_attribute(attribute(context),
                             dampening(context).value_or(std::chrono::seconds(0)));
    return pseudo::mark_stopped(state_file(context));
  }

  ActionResult monitor(const ActionContext& context) override {
    const bool is_started = state_file(context).exists();
    if (ActionResult checked = validate_all(context); checked.code != OcfExitCode::success) {
      return is_started ? checked : context.refuse(checked);
    }
    return is_started ? report(context) : ActionResult::not_running();
  }

  ActionResult validate_all(const ActionContext& context) override {
    if (context.parameter("iface").empty() && !netlink::IpAddress::parse(context.parameter("ip"))) {
      return ActionResult::misconfigured("either iface or a valid ip is required");
    }
    if (!weight(context)) {
      return ActionResult::misconfigured("weight_base must be an integer of at most 1000000");
    }
    return dampening(context)
               ? ActionResult::ok()
               : ActionResult::misconfigured("dampen must be a duration, such as 5s");
  }
};

}  // namespace
}  // namespace mainstay::ifspeed

MAINSTAY_AGENT_PLUGIN(mainstay::ifspeed::IfspeedAgent, mainstay::ifspeed::kDescription)
