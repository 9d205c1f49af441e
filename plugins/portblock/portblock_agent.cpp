// SPDX-License-Identifier: Apache-2.0
// ocf:heartbeat:portblock: drops the packets of a port while its service starts or stops.
#include <array>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_values.h"
#include "core/base/script_traits.h"
#include "plugins/portblock/firewall.h"
#include "plugins/portblock/started_mark.h"

namespace mainstay::portblock {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;
using agent::text_parameter;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "protocol", .shortdesc = "Protocol", .longdesc = "tcp or udp.", .required = true},
    {.name = "portno",
     .shortdesc = "Ports",
     .longdesc = "Ports and port ranges, separated by commas, such as 80,8000:8010.",
     .required = true},
    {.name = "action",
     .shortdesc = "block or unblock",
     .longdesc = "With block, a start blocks the ports and a stop unblocks them. With unblock, a "
                 "start unblocks the ports and a stop blocks them.",
     .required = true},
    {.name = "ip",
     .shortdesc = "Local address",
     .longdesc = "The local IPv4 address or network whose ports are blocked.",
     .default_value = "0.0.0.0/0"},
    {.name = "direction",
     .shortdesc = "in, out or both",
     .longdesc = "The packets to drop: in, out or both.",
     .default_value = "in"},
    {.name = "firewall",
     .shortdesc = "auto, nft or iptables",
     .longdesc = "The program that manages the rules. With auto, it is the one that the installed "
                 "script uses.",
     .default_value = "auto"},
    {.name = "reset_local_on_unblock_stop",
     .shortdesc = "Reset connections at a stop",
     .longdesc = "Resets the server's TCP connections when an unblock resource stops. The value "
                 "true requires the script.",
     .default_value = "false",
     .type = agent::ParameterType::boolean},
});

constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start"},
    {.name = "stop"},
    {.name = "status", .timeout_ms = 10'000, .interval_ms = 10'000},
    {.name = "monitor", .timeout_ms = 10'000, .interval_ms = 10'000},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all", .timeout_ms = 5'000},
});

constexpr agent::Description kDescription{
    .type = "portblock",
    .shortdesc = "Temporary firewall rule for ports",
    .longdesc =
        "Blocks or unblocks TCP or UDP ports with iptables or nftables. Clients of a blocked port "
        "retry instead of being refused while its service moves.",
    .parameters = kParameters,
    .actions = kActions,
    // iptables-legacy uses a raw socket and runs modprobe.
    .capabilities = "CAP_NET_ADMIN CAP_NET_RAW CAP_SYS_MODULE",
    .tested_scripts = "4.12=a66a6980656b 4.16=a5ae9aad4067 4.18=4e9fa8f0416f",
    .script_defaults = "method=drop status_check=pseudo",
};

bool blocks(const ActionContext& context) {
  return context.parameter("action") == "block";
}

/// The tool that the installed script uses for the other resource of the pair. Nothing if the
/// native agent does not know the parameter's value.
std::optional<Tool> tool_of(const ActionContext& context, const Traffic& traffic) {
  const std::string_view wanted = context.parameter("firewall");
  if (context.has_script() && !script_traits::kChoosesFirewall.is_in(context.script_code())) {
    return wanted == "auto" || wanted == "iptables" ? std::optional(Tool::iptables) : std::nullopt;
  }
  if (wanted == "auto") {
    const bool has_choice = context.has_script() || !Firewall::is_installed(Tool::iptables);
    return has_choice && Firewall::is_installed(Tool::nft) && is_supported(traffic, Tool::nft)
               ? Tool::nft
               : Tool::iptables;
  }
  return wanted == "nft"        ? std::optional(Tool::nft)
         : wanted == "iptables" ? std::optional(Tool::iptables)
                                : std::nullopt;
}

/// The ports of one resource, in the firewall of this node.
class Ports {
 public:
  Ports(const ActionContext& context, Tool tool, const Traffic& traffic)
      : firewall_(context, tool, traffic), mark_(context, traffic, tool, blocks(context)) {
    // The tool changes if nftables or a newer script is installed while the ports are blocked.
    if (const Tool other = tool == Tool::nft ? Tool::iptables : Tool::nft;
        Firewall::is_installed(other) && is_supported(traffic, other)) {
      other_.emplace(context, other, traffic);
    }
  }

  const Firewall& firewall() const { return firewall_; }
  const StartedMark& mark() const { return mark_; }

  ActionResult set_blocked(bool is_blocked) const {
    if (is_blocked) {
      return firewall_.block();
    }
    const ActionResult unblocked = firewall_.unblock();
    return other_ && unblocked.code == OcfExitCode::success ? other_->unblock() : unblocked;
  }

 private:
  Firewall firewall_;
  StartedMark mark_;
  std::optional<Firewall> other_;
};

/// Runs `work` if the native agent supports the parameters on this node.
template <class Work>
ActionResult with_ports(const ActionContext& context, Work work) {
  const std::string action = text_parameter(context, "action");
  const Traffic traffic{text_parameter(context, "protocol"), text_parameter(context, "portno"),
                        text_parameter(context, "ip"), text_parameter(context, "direction")};
  if (action.empty() || traffic.protocol.empty() || traffic.ports.empty()) {
    return context.refuse("the parameters protocol, portno and action are required");
  }
  if (context.is_true("reset_local_on_unblock_stop")) {
    return ActionResult::decline("reset_local_on_unblock_stop requires the script");
  }
  if (context.meta("promoted-max") || context.meta("master-max")) {
    return ActionResult::decline("a promotable clone requires the script");
  }
  const std::optional<Tool> tool = tool_of(context, traffic);
  if (!tool || !is_supported(traffic, *tool) || (action != "block" && action != "unblock")) {
    return ActionResult::decline(
        "the value of firewall, protocol, portno, action, ip or direction requires the script");
  }
  return Firewall::is_installed(*tool)
             ? work(Ports(context, *tool, traffic))
             : ActionResult::decline("the program of the firewall is not installed");
}

class PortblockAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    return with_ports(context, [&](const Ports& ports) {
      ActionResult result = ports.mark().set();
      if (result.code == OcfExitCode::success) {
        result = ports.firewall().prepare();
      }
      return result.code == OcfExitCode::success ? ports.set_blocked(blocks(context)) : result;
    });
  }

  ActionResult stop(const ActionContext& context) override {
    return with_ports(context, [&](const Ports& ports) {
      const ActionResult changed = ports.set_blocked(!blocks(context));
      return changed.code == OcfExitCode::success ? ports.mark().clear() : changed;
    });
  }

  ActionResult monitor(const ActionContext& context) override {
    return with_ports(context, [&](const Ports& ports) {
      const bool is_blocked = ports.firewall().is_blocked();
      return ports.mark().is_running(is_blocked)
                 ? ActionResult::ok()
                 : ActionResult::not_running(is_blocked ? "the ports are blocked" : "");
    });
  }

  ActionResult validate_all(const ActionContext& context) override {
    return with_ports(context, [](const Ports&) { return ActionResult::ok(); });
  }
};

}  // namespace
}  // namespace mainstay::portblock

MAINSTAY_AGENT_PLUGIN(mainstay::portblock::PortblockAgent, mainstay::portblock::kDescription)
