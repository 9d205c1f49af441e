// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/agent_verdict.h"

#include <unistd.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <span>
#include <utility>

#include <pugixml.hpp>

#include "core/agent/fence_call.h"
#include "core/base/secrets.h"
#include "core/cib/duration.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/cib_edit/instance_limits.h"
#include "core/client/holds.h"
#include "core/executor/scripts.h"
#include "core/fencing/fencing_config.h"
#include "core/forecast/fencing_faults.h"
#include "core/model/operation_codes.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/read/told_meta.h"

namespace mainstay::cli {
namespace {

constexpr Duration kTimeout{20'000};
constexpr Duration kGrace{3'000};

struct Complaint {
  int exit_code = 0;
  std::string text;
};

conformance::Step step_for(const model::ClusterState& state, const model::Resource& resource,
                           const std::string& action) {
  conformance::Step step{
      .action = action, .resource = resource.name_in_history(), .timeout = kTimeout};
  for (const model::Operation& operation : resource.operations) {
    const auto timeout = operation.meta.find("timeout");
    if (operation.name == action && timeout != operation.meta.end()) {
      step.timeout =
          std::max(step.timeout, cib::parse_duration(timeout->second).value_or(kTimeout));
    }
  }
  const model::Values& parameters = resource.parameters.on(state.find_node(host_name()));
  step.parameters = {parameters.begin(), parameters.end()};
  const model::Values meta = scheduler::told_meta(state, resource);
  step.meta = {meta.begin(), meta.end()};
  step.meta["on_node"] = host_name();
  if (resource.agent.standard == "stonith") {
    step.meta[agent::kTargetMeta] = host_name();  // Agents require some plug.
  }
  return step;
}

/// The action as the cluster would request it for this resource. None if the resource is missing.
std::optional<std::pair<model::AgentName, conformance::Step>> validation_step(
    const cib::Document& cib, const std::string& id, const std::string& action) {
  const auto state = scheduler::read_cluster_state(cib.root(), local_now());
  if (!state) {
    return std::nullopt;
  }
  const auto found = std::find_if(
      state->resources.begin(), state->resources.end(), [&](const model::Resource& resource) {
        return resource.base == id && resource.variant == model::Variant::primitive;
      });
  if (found == state->resources.end()) {
    return std::nullopt;
  }
  return std::pair(found->agent, step_for(*state, *found, action));
}

Strings host_command(Strings arguments, AgentOutput output) {
  arguments.insert(arguments.begin(), libexec_program("mainstay-agent-host"));
  arguments.emplace_back(output == AgentOutput::errors ? "--quiet" : "--show-output");
  if (output == AgentOutput::trace) {
    arguments.emplace_back("--trace");
  }
  return arguments;
}

bool requires_script(const conformance::Step& step) {
  const auto implementation = step.meta.find("agent-implementation");
  return implementation != step.meta.end() && implementation->second == "shell";
}

/// The file of the plugin for the step; empty for the script. Only the script of a fence agent can
/// validate its parameters, so it is preferred for that.
Result<std::string> plugin_for(const Invocation& invocation, const model::AgentName& agent,
                               const conformance::Step& step) {
  if (agent.standard == "stonith" && step.action == "validate-all" &&
      executor::has_script(system_files(), {}, agent)) {
    return std::string();
  }
  return invocation.agents().plugin_for(agent, step.parameters, requires_script(step));
}

/// A plugin then also looks on this host for obstacles, such as an address that is in use.
conformance::Step with_surroundings(conformance::Step step) {
  if (::geteuid() == 0) {
    step.parameters.try_emplace("OCF_CHECK_LEVEL", "10");
  }
  return step;
}

/// Runs the plugin or the script. `fresh`: the cluster does not have the resource yet.
Result<conformance::Answer> ask(const Invocation& invocation, const model::AgentName& agent,
                                const conformance::Step& step, bool fresh,
                                AgentOutput output = AgentOutput::errors) {
  const auto plugin = plugin_for(invocation, agent, step);
  if (!plugin) {
    return plugin.error();
  }
  if (!plugin->empty()) {
    auto answers = TestHost(agent, host_command({"--plugin", *plugin}, output), kGrace)
                       .run({fresh ? with_surroundings(step) : step});
    if (answers.front().fault.empty()) {  // Otherwise the plugin leaves the action to the script.
      return std::move(answers.front());
    }
  }
  return TestHost(agent, host_command({"--shell"}, output), kGrace).run({step}).front();
}

std::unique_ptr<TestHost> plugin_host(const model::AgentName& agent, const Options& parameters) {
  return std::make_unique<TestHost>(
      agent,
      host_command({"--agent", agent.text(), parameters_option(parameters)}, AgentOutput::errors),
      kGrace);
}

/// The answer has a fault if the cluster would run the script.
conformance::Answer ask_plugin(const model::AgentName& agent, const conformance::Step& step,
                               bool fresh, TestHost* started) {
  if (requires_script(step)) {
    return {.fault = "the agent is a script"};
  }
  const auto own = started == nullptr ? plugin_host(agent, step.parameters) : nullptr;
  return (own ? *own : *started).run({fresh ? with_surroundings(step) : step}).front();
}

/// None if the agent found no problem, or was not run. Mere warnings have the exit code 0.
Result<std::optional<Complaint>> problem_of(const Invocation& invocation, const cib::Document& cib,
                                            const std::string& id, bool fresh, bool scripts,
                                            TestHost* started = nullptr) {
  const auto command_args = validation_step(cib, id, "validate-all");
  const bool fences = command_args && command_args->first.standard == "stonith";
  if (!command_args || (command_args->first.standard != "ocf" && !(fences && scripts))) {
    return std::optional<Complaint>();
  }
  const auto& [agent, step] = *command_args;
  const auto answer =
      scripts ? ask(invocation, agent, step, fresh) : ask_plugin(agent, step, fresh, started);
  if (!answer) {
    return answer.error();
  }
  if (answer->timed_out || !answer->fault.empty()) {
    return fail(Errc::unavailable, answer->timed_out ? "the agent timed out" : answer->fault);
  }
  if (answer->exit_code == model::kOcfOk && !answer->warnings.empty() && !fences) {
    return std::optional(Complaint{model::kOcfOk, join(answer->warnings, "\n  ")});
  }
  if (answer->exit_code == model::kOcfOk || answer->exit_code == model::kOcfErrUnimplemented) {
    return std::optional<Complaint>();
  }
  return std::optional(Complaint{
      answer->exit_code,
      answer->reason.empty() ? "exit code " + std::to_string(answer->exit_code) : answer->reason});
}

std::string reason_without_secrets(const conformance::Step& step,
                                   const conformance::Answer& answer) {
  const bool quotes_secret = std::ranges::any_of(step.parameters, [&](const auto& parameter) {
    return holds_secret(parameter.first, parameter.second) &&
           answer.reason.contains(parameter.second);
  });
  return answer.reason.empty() || quotes_secret ? "exit code " + std::to_string(answer.exit_code)
                                                : answer.reason;
}

/// The steps must have the same parameter names and the same agent-implementation.
void validate_alike(const Invocation& invocation, const model::AgentName& agent,
                    std::span<const conformance::Step> steps, Options& errors) {
  constexpr std::size_t kParallel = 16;
  const auto plugin = plugin_for(invocation, agent, steps[0]);
  const bool is_strict = invocation.has("agent-validation");
  if (!plugin || (plugin->empty() && !is_strict)) {
    return;
  }
  TestHost host(agent,
                host_command(plugin->empty() ? Strings{"--shell"} : Strings{"--plugin", *plugin},
                             AgentOutput::errors),
                kGrace);
  while (!steps.empty()) {
    const auto batch = steps.first(std::min(kParallel, steps.size()));
    const auto answers = host.run({batch.begin(), batch.end()});
    for (std::size_t i = 0; i < batch.size(); ++i) {
      const int code = answers[i].exit_code;
      const bool counts = is_strict ? code != model::kOcfOk && code != model::kOcfErrUnimplemented
                                    : code == model::kOcfErrConfigured;
      if (counts && answers[i].fault.empty() && !answers[i].timed_out) {
        errors[batch[i].resource.substr(0, batch[i].resource.find(':'))] =
            reason_without_secrets(batch[i], answers[i]);
      }
    }
    steps = steps.subspan(batch.size());
  }
}

}  // namespace

Options validation_errors(const Invocation& invocation, const cib::Document& cib,
                          std::set<std::string> ids) {
  const auto state = scheduler::read_cluster_state(cib.root(), local_now());
  if (!state) {
    return {};
  }
  std::map<std::pair<model::AgentName, Strings>, std::vector<conformance::Step>> alike;
  for (const model::Resource& resource : state->resources) {
    if ((resource.agent.standard == "ocf" || resource.agent.standard == "stonith") &&
        ids.erase(resource.base) > 0) {
      conformance::Step step = step_for(*state, resource, "validate-all");
      Strings route = {requires_script(step) ? "shell" : ""};
      for (const auto& [name, value] : step.parameters) {
        route.push_back(name);
      }
      alike[{resource.agent, route}].push_back(std::move(step));
    }
  }
  Options errors;
  for (const auto& [key, steps] : alike) {
    validate_alike(invocation, key.first, steps, errors);
  }
  return errors;
}

Strings device_errors(const Invocation& invocation, const cib::Document& cib) {
  Strings lines;
  const auto state = scheduler::read_cluster_state(cib.root(), local_now());
  for (const std::string& id : state ? forecast::untried_devices(*state) : Strings()) {
    const auto problem = problem_of(invocation, cib, id, false, true);
    if (problem && *problem) {  // An agent that is not installed cannot run.
      lines.push_back("the agent of fence device " + id +
                      " rejects its parameters: " + (*problem)->text);
    }
  }
  std::ranges::copy(devices_without_targets(invocation, cib), std::back_inserter(lines));
  return lines;
}

Strings devices_without_targets(const Invocation& invocation, const cib::Document& cib) {
  Strings lines;
  const auto state = scheduler::read_cluster_state(cib.root(), local_now());
  const auto devices = state && state->options.fencing_enabled
                           ? fencing::config_of(cib, *state, "", fencing::Places::all).devices
                           : std::vector<fencing::Device>();
  for (const fencing::Device& device : devices) {
    if (fencing::query_of(device) != "list" || cib_edit::is_in_fencing_level(cib, device.id)) {
      continue;
    }
    const auto info = invocation.agents().describe(device.agent);
    if (info &&
        !agent::can_find_targets({device.parameters.begin(), device.parameters.end()}, *info)) {
      lines.push_back(formatted(
          "fence device {0} cannot fence any node, because its agent cannot list targets. Set the "
          "targets with: mainstay stonith update {0} pcmk_host_list=NODE",
          device.id));
    }
  }
  return lines;
}

Result<conformance::Answer> act_here(const Invocation& invocation, const cib::Document& cib,
                                     const std::string& id, const std::string& action,
                                     AgentOutput output, const Options& meta, Duration least) {
  auto command_args = validation_step(cib, id, action);
  if (!command_args) {
    return fail(Errc::not_found, "unable to find a primitive resource: " + id);
  }
  auto& [agent, step] = *command_args;
  step.timeout = std::max(step.timeout, least);
  for (const auto& [name, value] : meta) {
    step.meta[name] = value;
  }
  if (action == "validate-all") {  // It does not look at the running resource.
    return ask(invocation, agent, step, false, output);
  }
  // The plugin and then the script may each use the whole timeout.
  const auto turn = take_turn(invocation, step.resource, action, 2 * (step.timeout + kGrace));
  return turn ? ask(invocation, agent, step, false, output) : turn.error();
}

Result<conformance::Answer> query_device_here(const fencing::Device& device,
                                              const std::string& action, const std::string& target,
                                              Duration timeout, const Options& meta) {
  const fencing::Device here = fencing::as_on_node(device, host_name());
  const model::ActionRequest request =
      fencing::request_for(here, target, action, fencing::timeout_of(here, action, timeout));
  conformance::Step step{.action = action, .resource = device.id, .timeout = request.timeout};
  step.parameters = {request.parameters.begin(), request.parameters.end()};
  step.meta = {request.meta.begin(), request.meta.end()};
  step.meta.insert(meta.begin(), meta.end());
  const Invocation invocation;
  return ask(invocation, device.agent, step, false);
}

std::unique_ptr<TestHost> start_validation_host(const Invocation& invocation,
                                                const model::AgentName& agent,
                                                const Options& parameters) {
  if (agent.standard != "ocf" || invocation.has("agent-validation")) {
    return nullptr;
  }
  auto host = plugin_host(agent, parameters);
  host->start();
  return host;
}

Result<Strings> judged_by_agent(const Invocation& invocation, const cib::Document& cib,
                                const cib::Change& edits, const std::string& id,
                                TestHost* started) {
  cib::Document after = cib;
  if (!after.apply(edits, {}, wall_now()) || !cib_edit::check_instance_limits(cib, after)) {
    return Strings{};  // Applying the change reports the error.
  }
  const bool fresh = !cib_edit::find_resource(cib, id);
  const bool scripts = invocation.has("agent-validation");
  const auto problem = problem_of(invocation, after, id, fresh, scripts, started);
  const std::string output = "Validation result from agent";
  if (!problem) {
    return scripts ? Strings{output + ": " + problem.error().context} : Strings{};
  }
  if (!*problem) {
    return Strings{};
  }
  const std::string args = ":\n  " + (*problem)->text;
  const bool counts = scripts ? (*problem)->exit_code != model::kOcfOk
                              : (*problem)->exit_code == model::kOcfErrConfigured;
  if (counts && !invocation.force) {
    const auto before = problem_of(invocation, cib, id, false, scripts);
    if (!before || !*before || (*before)->exit_code != (*problem)->exit_code) {
      return fail(Errc::invalid_input, output + " (use --force to override)" + args);
    }
  }
  return Strings{output + args};
}

}  // namespace mainstay::cli
