// SPDX-License-Identifier: Apache-2.0
// ocf:pacemaker:ping: how many hosts answer, as an attribute of the node.
#include <array>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "plugins/ping/echo.h"
#include "plugins/ping/settings.h"
#include "plugins/shared/pseudo/state_file.h"

namespace mainstay::ping {
namespace {

using agent::Action;
using agent::ActionContext;
using agent::ActionResult;
using agent::LogSeverity;
using agent::OcfExitCode;
using agent::Parameter;
using agent::ParameterType;
using pseudo::StateFile;

constexpr auto kParameters = std::to_array<Parameter>({
    {.name = "pidfile",
     .shortdesc = "State file",
     .longdesc =
         "The file that records that the resource is running. The default is /var/run/ping-NAME.",
     .unique = true},
    {.name = "dampen",
     .shortdesc = "Dampening interval",
     .longdesc =
         "A new value of the attribute takes effect after it has been unchanged for this long.",
     .default_value = "5s",
     .type = ParameterType::integer,
     .reloadable = true},
    {.name = "name",
     .shortdesc = "Attribute name",
     .longdesc = "The node attribute to set. Use it in the rules of location constraints.",
     .default_value = "pingd",
     .unique = true},
    {.name = "multiplier",
     .shortdesc = "Score for each reachable host",
     .longdesc =
         "The value of the attribute is the number of reachable hosts multiplied by this number.",
     .default_value = "1",
     .type = ParameterType::integer},
    {.name = "host_list",
     .shortdesc = "Hosts to ping",
     .longdesc = "The IP addresses or host names to ping, separated by spaces.",
     .default_value = "",
     .required = true},
    {.name = "attempts",
     .shortdesc = "Attempts per host",
     .longdesc = "The number of echo requests to send before a host is considered unreachable.",
     .default_value = "3",
     .type = ParameterType::integer,
     .reloadable = true},
    {.name = "timeout",
     .shortdesc = "Reply timeout in seconds",
     .longdesc = "The time in seconds to wait for a reply after the last attempt. By default, the "
                 "action's timeout is divided among the hosts and attempts.",
     .default_value = "",
     .type = ParameterType::integer,
     .reloadable = true},
    {.name = "options",
     .shortdesc = "Options for the ping program",
     .longdesc = "Options for the ping program. If set, mainstay runs the OCF script.",
     .default_value = ""},
    {.name = "failure_score",
     .shortdesc = "Minimum score",
     .longdesc = "The resource fails if its score is lower than this value. By default, a low "
                 "score is not a failure.",
     .default_value = "",
     .type = ParameterType::integer},
    {.name = "use_fping",
     .shortdesc = "Use fping in the OCF script",
     .longdesc = "Selects fping in the OCF script. The native agent ignores this parameter.",
     .default_value = "1",
     .type = ParameterType::boolean},
    {.name = "debug",
     .shortdesc = "Verbose logging",
     .longdesc =
         "If \"true\", the agent logs the number of reachable hosts when a host does not reply.",
     .default_value = "false",
     .reloadable = true},
});

constexpr auto kActions = std::to_array<Action>({
    {.name = "start", .timeout_ms = 60'000},
    {.name = "stop"},
    {.name = "monitor", .timeout_ms = 60'000, .interval_ms = 10'000},
    {.name = "reload-agent"},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all", .timeout_ms = 30'000},
});

constexpr agent::Description kDescription{
    .provider = "pacemaker",
    .type = "ping",
    .shortdesc = "Node connectivity",
    .longdesc =
        "Pings a list of hosts and sets a node attribute from the number of hosts that reply. This "
        "native agent uses ICMP sockets instead of the ping program.",
    .parameters = kParameters,
    .actions = kActions,
    .capabilities = "CAP_NET_RAW",
    .tested_scripts = "2.1.5=8b21e0dca129 3.0.0/3.0.3=32202f49ea16",
    .script_defaults = "pidfile timeout=2",
};

/// For the answer to arrive before the host is killed.
constexpr std::chrono::milliseconds kReserve{1000};

class PingAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    return with_settings(context, [&](const Settings& settings) {
      const StateFile file(settings.pid_file);
      if (file.exists() && update(context, settings).code == OcfExitCode::success) {
        return ActionResult::ok();
      }
      if (const auto error = file.create()) {
        return ActionResult::failed("cannot create " + file.path() + ": " + error.message());
      }
      return update(context, settings);
    });
  }

  ActionResult stop(const ActionContext& context) override {
    return with_settings(context, [&](const Settings& settings) {
      const StateFile file(settings.pid_file);
      if (const auto error = file.remove()) {
        return ActionResult::failed("cannot remove " + file.path() + ": " + error.message());
      }
      context.delete_attribute(settings.attribute, settings.dampening);
      return ActionResult::ok();
    });
  }

  ActionResult monitor(const ActionContext& context) override {
    return with_settings(context, [&](const Settings& settings) {
      return StateFile(settings.pid_file).exists() ? update(context, settings)
                                                   : ActionResult::not_running();
    });
  }

  ActionResult validate_all(const ActionContext& context) override {
    return with_settings(context, [&](const Settings& settings) {
      if (context.check_level() == 10 && !StateFile(settings.pid_file).is_writable()) {
        return ActionResult{OcfExitCode::err_args,
                            "the directory of " + settings.pid_file + " is not writable"};
      }
      return settings.hosts.empty()
                 ? ActionResult::misconfigured("parameter host_list must not be empty")
                 : ActionResult::ok();
    });
  }

  ActionResult reload(const ActionContext& context) override {
    return with_settings(context, [](const Settings&) { return ActionResult::ok(); });
  }

 private:
  template <class Work>
  static ActionResult with_settings(const ActionContext& context, Work work) {
    auto read = read_settings(context);
    if (const auto* declined = std::get_if<ActionResult>(&read)) {
      return *declined;
    }
    return work(std::get<Settings>(read));
  }

  static ActionResult update(const ActionContext& context, const Settings& settings) {
    const int active = count_answering(
        settings.hosts, settings.attempts, settings.timeout, context.deadline() - kReserve,
        [&](const std::string& why) { context.log(LogSeverity::warning, "cannot ping " + why); });
    if (active < static_cast<int>(settings.hosts.size()) && context.is_true("debug")) {
      context.log(LogSeverity::warning, std::to_string(active) + " of " +
                                            std::to_string(settings.hosts.size()) +
                                            " hosts are reachable");
    }
    const long score = active * settings.multiplier;
    if (!context.set_attribute(settings.attribute, std::to_string(score), settings.dampening)) {
      return ActionResult::failed("no connection to the cluster; cannot set node attribute " +
                                  settings.attribute);
    }
    if (score < settings.failure_score) {
      return ActionResult::failed(settings.attribute + " is " + std::to_string(score) +
                                  ", less than the failure_score of " +
                                  std::to_string(settings.failure_score));
    }
    return ActionResult::ok();
  }
};

}  // namespace
}  // namespace mainstay::ping

MAINSTAY_AGENT_PLUGIN(mainstay::ping::PingAgent, mainstay::ping::kDescription)
