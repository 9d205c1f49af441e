// SPDX-License-Identifier: Apache-2.0
// ocf:heartbeat:portblock: drops the packets of a port while its service starts or stops.
#include <algorithm>
#include <array>
#include <stdexcept>
#include <string>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_program.h"
#include "core/agent/mainstay_agent_values.h"
#include "plugins/portblock/rules.h"
#include "plugins/shared/pseudo/steps.h"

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
        "Blocks or unblocks TCP or UDP ports with iptables. Clients of a blocked port retry "
        "instead of being refused while its service moves.",
    .parameters = kParameters,
    .actions = kActions,
    // iptables-legacy uses a raw socket and runs modprobe.
    .capabilities = "CAP_NET_ADMIN CAP_NET_RAW CAP_SYS_MODULE",
};

/// The rules of one resource in the firewall.
class Firewall {
 public:
  Firewall(const ActionContext& context, std::vector<Rule> rules)
      : context_(context), rules_(std::move(rules)) {}

  bool is_installed() const {
    return agent::run_program({"iptables", "--version"}, agent::time_left(context_)).result.code !=
           OcfExitCode::err_installed;
  }

  bool is_blocked() const {
    return std::ranges::all_of(rules_, [this](const Rule& rule) { return has(rule); });
  }

  ActionResult block() const {
    for (const Rule& rule : rules_) {
      if (auto inserted = has(rule) ? ActionResult::ok() : iptables("-I", rule).result;
          inserted.code != OcfExitCode::success) {
        return inserted;
      }
    }
    return ActionResult::ok();
  }

  /// Removes every copy of a rule. With iptables 1.8.9, each run of the script adds one.
  ActionResult unblock() const {
    for (const Rule& rule : rules_) {
      while (has(rule)) {
        // Another resource with the same rule may have removed it in the meantime.
        if (const auto removed = iptables("-D", rule); !removed && has(rule)) {
          return removed.result;
        }
      }
    }
    return ActionResult::ok();
  }

 private:
  agent::ProgramResult iptables(const char* operation, const Rule& rule) const {
    agent::CommandLine command = {"iptables", "-w", operation};
    command.insert(command.end(), rule.begin(), rule.end());
    return agent::run_program(command, agent::time_left(context_));
  }

  /// As in the script, a firewall that reports an error has no rule. Otherwise, a node without
  /// netfilter would fail its probe and its stop, and be fenced. Throws if iptables times out.
  bool has(const Rule& rule) const {
    const agent::ProgramResult checked = iptables("-C", rule);
    if (checked.exit_code < 0) {
      throw std::runtime_error(checked.result.reason);
    }
    if (checked.exit_code > 1) {
      context_.log(agent::LogSeverity::warning, checked.result.reason);
    }
    return checked.exit_code == 0;
  }

  const ActionContext& context_;
  std::vector<Rule> rules_;
};

/// Runs `work` if the native agent supports the parameters on this node.
template <class Work>
ActionResult with_firewall(const ActionContext& context, Work work) {
  const std::string action = text_parameter(context, "action");
  const Traffic traffic{text_parameter(context, "protocol"), text_parameter(context, "portno"),
                        text_parameter(context, "ip"), text_parameter(context, "direction")};
  if (action.empty() || traffic.protocol.empty() || traffic.ports.empty()) {
    return context.refuse("the parameters protocol, portno and action are required");
  }
  if (context.is_true("reset_local_on_unblock_stop")) {
    return ActionResult::decline("reset_local_on_unblock_stop requires the script");
  }
  auto rules = rules_for(traffic);
  if (!rules || (action != "block" && action != "unblock")) {
    return ActionResult::decline(
        "the value of protocol, portno, action, ip or direction requires the script");
  }
  const Firewall firewall(context, std::move(*rules));
  return firewall.is_installed() ? work(firewall)
                                 : ActionResult::decline("iptables is not installed");
}

bool blocks(const ActionContext& context) {
  return context.parameter("action") == "block";
}

/// The script uses the same file. The rule alone does not show whether a resource is active,
/// because an unblock resource removes the rule of a block resource.
pseudo::StateFile state_file(const ActionContext& context) {
  return pseudo::StateFile(std::string(context.state_directory()) + "/" +
                           std::string(context.resource_id()));
}

class PortblockAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    return with_firewall(context, [&](const Firewall& firewall) {
      if (ActionResult marked = pseudo::mark_started(state_file(context));
          marked.code != OcfExitCode::success) {
        return marked;
      }
      return blocks(context) ? firewall.block() : firewall.unblock();
    });
  }

  ActionResult stop(const ActionContext& context) override {
    return with_firewall(context, [&](const Firewall& firewall) {
      const ActionResult changed = blocks(context) ? firewall.unblock() : firewall.block();
      return changed.code == OcfExitCode::success ? pseudo::mark_stopped(state_file(context))
                                                  : changed;
    });
  }

  ActionResult monitor(const ActionContext& context) override {
    return with_firewall(context, [&](const Firewall& firewall) {
      if (firewall.is_blocked()) {
        return blocks(context) ? ActionResult::ok()
                               : ActionResult::not_running("the ports are blocked");
      }
      return state_file(context).exists() ? ActionResult::ok() : ActionResult::not_running();
    });
  }

  ActionResult validate_all(const ActionContext& context) override {
    return with_firewall(context, [](const Firewall&) { return ActionResult::ok(); });
  }
};

}  // namespace
}  // namespace mainstay::portblock

MAINSTAY_AGENT_PLUGIN(mainstay::portblock::PortblockAgent, mainstay::portblock::kDescription)
