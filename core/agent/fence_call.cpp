// SPDX-License-Identifier: Apache-2.0
#include "core/agent/fence_call.h"

#include <strings.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "core/agent/fence_actions.h"
#include "core/agent/fence_meta.h"
#include "core/base/number.h"

namespace mainstay::agent {
namespace {

template <class Item>
const Item* named(const std::vector<Item>& items, std::string_view name) {
  const auto found = std::ranges::find(items, name, &Item::name);
  return found == items.end() ? nullptr : &*found;
}

std::string value_of(const std::map<std::string, std::string>& values, const std::string& name) {
  const auto found = values.find(name);
  return found == values.end() ? std::string() : found->second;
}

/// A fabric agent marks its "on" as automatic or as for the target only.
bool switches_power(const AgentInfo& info) {
  const auto* on = named(info.actions, "on");
  return on != nullptr && !on->automatic && !on->on_target;
}

/// An explicit pcmk_host_check or pcmk_list_action overrides the metadata.
bool runs_list(const std::map<std::string, std::string>& parameters, const AgentInfo& info) {
  return has_action(info, "list") || parameters.contains("pcmk_host_check") ||
         parameters.contains("pcmk_list_action");
}

/// For the cluster, not for the agent.
bool is_of_cluster(std::string_view name) {
  return name.starts_with("pcmk_") || name.starts_with("CRM_meta_") || name == "action" ||
         name == "provides" || name == "stonith-timeout" || name == "crm_feature_set";
}

/// The parameter that names the target for the agent. Empty: the agent uses nodename.
std::string target_parameter(const AgentCall& call, const AgentInfo& info,
                             const std::string& undeclared) {
  const std::string reported = value_of(call.parameters, "pcmk_host_argument");
  if (!reported.empty()) {
    return ::strcasecmp(reported.c_str(), "none") == 0 ? "" : reported;
  }
  for (const char* name : {"plug", "port"}) {
    if (named(info.parameters, name) != nullptr) {
      return name;
    }
  }
  return undeclared;
}

/// "plug" and "port" are one thing to an agent.
bool is_target(const std::string& name, const std::string& parameter) {
  const auto is_plug = [](const std::string& it) { return it == "plug" || it == "port"; };
  return name == parameter || (is_plug(name) && is_plug(parameter));
}

ActionResult excluded(std::string reason) {
  return {OcfExitCode::err_unimplemented, std::move(reason)};
}

}  // namespace

/// True for the agents of the fence-agents library, which all have power_wait, unless they cycle
/// the power or send a reset, as fence_sbd does. Others may need their own reboot: fence_virt must
/// save the definition of a transient machine.
bool reboot_is_off_and_on(const AgentCall& call, const AgentInfo& info) {
  std::string method = value_of(call.parameters, "method");
  if (const auto* described = named(info.parameters, "method");
      described != nullptr && method.empty()) {
    method = described->default_value.value_or("");
  }
  const auto is_renamed = [&](const char* action) {
    return !replaced_fence_action(call.parameters, action).empty();
  };
  return switches_power(info) && has_action(info, "off") && has_action(info, "reboot") &&
         named(info.parameters, "power_wait") != nullptr &&
         ::strcasecmp(method.c_str(), "cycle") != 0 && !is_renamed("reboot") &&
         !is_renamed("off") && !is_renamed("on");
}

/// With port_as_ip the fence-agents library describes a "plug" for an agent that has no plugs.
bool can_find_targets(const std::map<std::string, std::string>& parameters, const AgentInfo& info) {
  const auto is_described = [&](const char* name) {
    return named(info.parameters, name) != nullptr;
  };
  const auto is_fixed = [&](const char* name) {
    const std::string value = value_of(parameters, name);
    return !value.empty() && ::strcasecmp(value.c_str(), "dynamic") != 0;
  };
  constexpr std::array kTargetParameters = {"plug", "port", "nodename"};
  return runs_list(parameters, info) ||
         (std::ranges::any_of(kTargetParameters, is_described) && !is_described("port_as_ip") &&
          std::ranges::none_of(kTargetParameters, is_fixed) &&
          !parameters.contains("pcmk_host_argument"));
}

std::string fence_action(const AgentCall& call, const AgentInfo& info) {
  if (call.action == "reboot") {
    const bool defers = call.meta.contains(kDefersPowerOnMeta) && reboot_is_off_and_on(call, info);
    return defers || !has_action(info, "reboot") ? "off" : "reboot";
  }
  if (call.action == "list" && !runs_list(call.parameters, info)) {
    return "status";
  }
  return call.action == "start" ? "monitor" : call.action;
}

std::string renamed_fence_action(const AgentCall& call, const AgentInfo& info) {
  const std::string action = fence_action(call, info);
  const std::string other = replaced_fence_action(call.parameters, action);
  return other.empty() ? action : other;
}

std::vector<std::pair<std::string, std::string>> fence_parameters(const AgentCall& call,
                                                                  const AgentInfo& info,
                                                                  const std::string& undeclared) {
  const std::string parameter = target_parameter(call, info, undeclared);
  bool is_fixed = false;
  std::vector<std::pair<std::string, std::string>> parameters;
  for (const auto& [name, value] : call.parameters) {
    const bool names_target = is_target(name, parameter);
    if (!is_of_cluster(name) &&
        !(names_target && (value.empty() || ::strcasecmp(value.c_str(), "dynamic") == 0))) {
      is_fixed |= names_target;
      parameters.emplace_back(name, value);
    }
  }
  const std::string target = value_of(call.meta, kTargetMeta);
  if (target.empty() || fence_action(call, info) == "list") {
    return parameters;
  }
  if (value_of(call.parameters, "nodename").empty()) {
    parameters.emplace_back("nodename", target);
  }
  if (const std::string id = value_of(call.meta, kNodeIdMeta);
      !id.empty() && named(info.parameters, "nodeid") != nullptr &&
      !call.parameters.contains("nodeid")) {
    parameters.emplace_back("nodeid", id);
  }
  if (!parameter.empty() && !is_fixed) {
    const std::string port = value_of(call.meta, kPortMeta);
    parameters.emplace_back(parameter, port.empty() ? target : port);
  }
  return parameters;
}

std::chrono::milliseconds fence_timeout(const AgentCall& call, const AgentInfo& info) {
  const auto own = leading_number<std::int64_t>(
      value_of(call.meta, has_action(info, "reboot") ? kRebootTimeoutMeta : kOffTimeoutMeta));
  return own ? std::min(call.timeout, std::chrono::milliseconds(*own)) : call.timeout;
}

std::optional<int> configured_tries(const AgentCall& call, const AgentInfo& info) {
  constexpr int kMaxTries = 20;
  // A reboot keeps its own value if only its power-on is deferred.
  const bool has_own = call.action == "reboot" && has_action(info, "reboot") &&
                       call.parameters.contains("pcmk_reboot_retries");
  const std::string text = value_of(
      call.parameters, "pcmk_" + (has_own ? call.action : fence_action(call, info)) + "_retries");
  const int tries = leading_number<int>(text).value_or(0);
  return tries < 1 ? std::nullopt : std::optional(std::min(tries, kMaxTries));
}

std::optional<ActionResult> result_without_agent(const AgentCall& call, const AgentInfo& info) {
  if (const auto after = call.meta.find(kCompletesRebootMeta); after != call.meta.end()) {
    const bool is_off =
        after->second == "reboot" ? reboot_is_off_and_on(call, info) : switches_power(info);
    return is_off ? std::nullopt : std::optional(ActionResult::ok());
  }
  if (call.meta.contains(kMustRestartMeta) && renamed_fence_action(call, info) == "off") {
    return excluded("the device would leave this node off, and no other node can power it on");
  }
  if (call.meta.contains(kExpectsOffMeta) &&
      (!has_action(info, "status") || !reboot_is_off_and_on(call, info) ||
       call.parameters.contains("pcmk_status_action"))) {
    return ActionResult::failed("the fence agent does not report a power state");
  }
  if (call.action == "list" && !can_find_targets(call.parameters, info)) {
    return excluded(
        "the fence agent cannot list its targets. Set pcmk_host_list on the fence device");
  }
  if (call.action == "list" && !runs_list(call.parameters, info) && !has_action(info, "status")) {
    return ActionResult::ok();
  }
  const auto* on = named(info.actions, "on");
  if (call.meta.contains(kIfAutomaticMeta) && (on == nullptr || !on->automatic)) {
    return ActionResult::ok();
  }
  if (call.action == "on" && on == nullptr) {
    return excluded("the fence agent does not support the \"on\" action");
  }
  if (call.action == "on" && on->on_target && !call.meta.contains(kOnTargetMeta)) {
    return excluded("the \"on\" action of this fence agent must run on the target node");
  }
  return std::nullopt;
}

/// Without kExpectsOffMeta, the only question is whether the device can fence the target.
ActionResult result_of_status(const AgentCall& call, bool is_off) {
  return is_off || !call.meta.contains(kExpectsOffMeta) ? ActionResult::ok()
                                                        : ActionResult::failed(kIsPoweredOn);
}

}  // namespace mainstay::agent
