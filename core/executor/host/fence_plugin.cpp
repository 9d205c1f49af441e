// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/fence_plugin.h"

#include <poll.h>

#include <chrono>
#include <utility>

#include "core/agent/fence_call.h"

namespace mainstay::executor::host {
namespace {

/// As for a script, a failed action is repeated after a pause unless it has used most of the time.
agent::ActionResult run_with_retries(agent::PluginInstance& plugin, const agent::AgentCall& call,
                                     int tries, const agent::LogSink& log) {
  constexpr std::chrono::milliseconds kPause{1'000};
  while (true) {
    agent::ActionResult result = plugin.run(call, log, {});
    if (result.code != agent::OcfExitCode::err_generic || --tries <= 0 ||
        call.deadline - std::chrono::steady_clock::now() - kPause < call.timeout * 3 / 10) {
      return result;
    }
    ::poll(nullptr, 0, static_cast<int>(kPause.count()));
  }
}

/// As with the script, a node that was switched off is fenced even if it stays off.
agent::ActionResult reboot(agent::PluginInstance& plugin, agent::AgentCall call, int tries,
                           const agent::LogSink& log) {
  call.action = "off";
  agent::ActionResult off = run_with_retries(plugin, call, tries, log);
  if (off.code == agent::OcfExitCode::success) {
    call.action = "on";
    if (const auto on = plugin.run(call, log, {}); on.code != agent::OcfExitCode::success) {
      log(agent::LogSeverity::warning, "the node is fenced, but it stays off: " + on.reason);
    }
  }
  return off;
}

bool is_native(const agent::AgentCall& call, const agent::AgentInfo& info,
               const std::string& action) {
  const std::string wanted = agent::fence_action(call, info);
  if (wanted == "reboot" && action == "off") {
    return true;
  }
  const bool is_basic =
      action == "off" || action == "on" || action == "status" || action == "monitor";
  const bool lacks_script = !call.script;
  return action == wanted &&
         (is_basic || (lacks_script && action == "validate-all") ||
          (lacks_script && action == "reboot" && agent::reboot_is_off_and_on(call, info)));
}

}  // namespace

agent::ActionResult run_fence_plugin(agent::PluginInstance& plugin, const agent::AgentCall& call,
                                     const agent::AgentInfo& info, const agent::LogSink& log) {
  if (call.action == "list" && call.script) {  // Only its metadata shows whether it has targets.
    return agent::ActionResult::decline("the native agent does not support the action list");
  }
  if (auto result = agent::result_without_agent(call, info)) {
    return std::move(*result);
  }
  agent::AgentCall own = call;
  own.action = agent::renamed_fence_action(call, info);
  if (!is_native(call, info, own.action)) {
    return agent::ActionResult::decline("the native agent does not support the action " +
                                        own.action);
  }
  // The target must reach the plugin as it would reach the script. A default is another machine.
  std::erase_if(own.parameters, [](const auto& item) { return !item.first.starts_with("pcmk_"); });
  for (auto& [name, value] : agent::fence_parameters(call, info)) {
    own.parameters[name] = std::move(value);
  }
  own.timeout = agent::fence_timeout(call, info);
  own.deadline -= call.timeout - own.timeout;
  const int tries = agent::configured_tries(call, info).value_or(1);
  if (own.action == "reboot") {
    return reboot(plugin, std::move(own), tries, log);
  }
  agent::ActionResult result = run_with_retries(plugin, own, tries, log);
  const bool is_off = result.code == agent::OcfExitCode::not_running;
  if (own.action == "status" && (is_off || result.code == agent::OcfExitCode::success)) {
    return agent::result_of_status(call, is_off);
  }
  return result;
}

}  // namespace mainstay::executor::host
