// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/action_runner.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/base/own_program.h"
#include "core/executor/host/action_log.h"
#include "core/executor/host/cluster_records.h"
#include "core/executor/host/fence_plugin.h"
#include "core/executor/host/parameter_kinds.h"
#include "core/executor/host/process_mark.h"
#include "core/executor/host/stop_repetition.h"
#include "core/executor/host/subreaper.h"
#include "ocf-compat/fence_agent.h"
#include "ocf-compat/init_script.h"

namespace mainstay::executor::host {
namespace {

/// Within what the daemon waits for a script beyond its action's timeout.
constexpr std::chrono::milliseconds kDescriptionTimeout{1'000};

/// Route has the script's "reload", which only starts: by that the old route would stay. A plugin
/// that can take up new values has "reload-agent".
model::ParameterKinds kinds_of(const agent::AgentInfo& plugin) {
  model::ParameterKinds kinds = parameter_kinds(plugin);
  if (!agent::has_action(plugin, "reload-agent")) {
    kinds.restart.reset();
  }
  return kinds;
}

agent::AgentCall call_of(executor::RunFrame&& frame, const std::string& state_directory) {
  agent::AgentCall call;
  call.action = std::move(frame.action);
  call.resource = std::move(frame.resource);
  call.standard = std::move(frame.standard);
  call.provider = std::move(frame.provider);
  call.type = std::move(frame.type);
  call.parameters = std::move(frame.parameters);
  call.meta = std::move(frame.meta);
  call.timeout = frame.timeout;
  call.interval = frame.interval;
  call.deadline = std::chrono::steady_clock::now() + frame.timeout;
  call.state_directory = state_directory;
  return call;
}

executor::EndedFrame ended(std::uint64_t id, agent::ActionResult result) {
  executor::EndedFrame frame;
  frame.id = id;
  frame.reason = std::move(result.reason);
  if (result.code == agent::OcfExitCode::declined) {
    frame.ending = executor::Ending::declined;
  } else {
    frame.exit_code = static_cast<std::int32_t>(result.code);
  }
  if (frame.exit_code != 0 && result.kind == agent::FailureKind::outage) {
    frame.ending = executor::Ending::outage;
  } else if (frame.exit_code != 0 && result.kind == agent::FailureKind::impaired) {
    frame.ending = executor::Ending::impaired;
  }
  // A plugin's result is untrusted data.
  if (frame.exit_code < 0 || frame.exit_code > 255) {
    frame.reason = "the agent returned " + std::to_string(frame.exit_code) +
                   ", which is not a valid OCF exit code";
    frame.exit_code = static_cast<std::int32_t>(agent::OcfExitCode::err_generic);
  }
  return frame;
}

/// The same after sending the action's details, and its error output if it may have failed.
executor::EndedFrame ended(std::uint64_t id, agent::ActionResult result, ActionLog& output,
                           const ActionLink& link) {
  if (std::vector<std::string> details = output.details(); !details.empty()) {
    link.report(model::AgentReport::Kind::details, std::move(details));
  }
  if (result.code != agent::OcfExitCode::success) {
    if (std::vector<std::string> lines = output.last_lines(); !lines.empty()) {
      link.report(model::AgentReport::Kind::output, std::move(lines));
    }
    result.reason = output.without_secrets(std::move(result.reason));
  }
  return ended(id, std::move(result));
}

/// The resource is inactive: its agent object has nothing left to know.
bool is_over(const agent::AgentCall& call, const agent::ActionResult& result) {
  return (call.action == "stop" && result.code == agent::OcfExitCode::success) ||
         (call.action == "monitor" && result.code == agent::OcfExitCode::not_running &&
          result.kind != agent::FailureKind::impaired) ||
         call.meta.contains(agent::kNodeCheck);
}

/// The script is skipped only while it stays one with which the plugin was tested.
agent::ActionResult observe(agent::PluginInstance& plugin, agent::AgentCall& call,
                            const InstalledScript::Admission& script, const agent::LogSink& log,
                            const agent::AttributeSink& attributes) {
  if (!script.is_tested) {
    call.meta[agent::kUntestedScript] = "true";
    plugin.run(call, log, attributes);  // for its details
    return agent::ActionResult::decline("the plugin was not tested with the installed script");
  }
  agent::ActionResult observation = plugin.run(call, log, attributes);
  observation.reason.insert(0, script.digest);
  return observation;
}

}  // namespace

NativeRunner::NativeRunner(PluginLibrary library, const std::string& file, InstalledScript& script,
                           std::string state_directory, Watches::Tell changed,
                           agent::AttributeSink attributes)
    : library_(std::move(library)),
      file_(std::filesystem::absolute(file)),
      ocf_program_(std::filesystem::path(own_program()).replace_filename("mainstay-ocf")),
      script_(script),
      kinds_(kinds_of(agent::describe(library_.table()))),
      state_directory_(std::move(state_directory)),
      attributes_(std::move(attributes)),
      watches_(std::move(changed)) {}

executor::EndedFrame NativeRunner::run(executor::RunFrame&& frame, const ActionLink& link) {
  const std::uint64_t id = frame.id;
  std::vector<std::string> secrets = std::move(frame.secrets);
  agent::AgentCall call = call_of(std::move(frame), state_directory_);
  std::ranges::move(agent::declared_secrets(library_.table(), call), std::back_inserter(secrets));
  ActionLog output(call, std::move(secrets), agent::LogSeverity::warning);
  ClusterRecords records(call, attributes_);
  call.records = &records;
  call.ocf_program = ocf_program_.c_str();
  call.plugin_file = file_.c_str();
  const agent::LogSink log = output.sink();
  call.is_cancelled = link.is_cancelled;
  call.on_detail = [&output](auto name, auto value) { output.set_detail(name, value); };
  call.on_progress = [&](const std::string& text) {
    link.report(model::AgentReport::Kind::progress, {output.without_secrets(text)});
  };
  InstalledScript::Admission script = script_.admit(call, log);
  if (script.refusal) {
    return ended(id, std::move(*script.refusal), output, link);
  }
  const std::shared_ptr<agent::PluginInstance> agent = instance(call.resource);
  if (call.standard == "stonith") {
    forget(call.resource);
    return ended(id, run_fence_plugin(*agent, call, agent::describe(library_.table()), log), output,
                 link);
  }
  // Before the monitor looks: what changes between the two must not be missed.
  const bool watched =
      call.action == "monitor" && !call.is_probe() && watches_.keep(call, agent, log);
  agent::ActionResult result =
      library_.table().partial != 0
          ? observe(*agent, call, script, log, attributes_)
          : with_repeated_stop(call, log, [&] { return agent->run(call, log, attributes_); });
  if (is_over(call, result)) {
    forget(call.resource);
  }
  if (call.action == "validate-all" && result.code == agent::OcfExitCode::success &&
      !call.meta.contains(agent::kNodeCheck)) {
    link.report(model::AgentReport::Kind::output, output.last_lines());  // The command prints them.
  }
  executor::EndedFrame answer = ended(id, std::move(result), output, link);
  answer.watched = watched;
  if (call.interval.count() == 0 && shows_parameters(call.standard, call.action)) {
    answer.kinds = kinds_;
  }
  return answer;
}

void NativeRunner::unwatch(const std::string& resource) {
  watches_.end(resource);
  if (library_.table().partial != 0) {  // It never receives the stop.
    forget(resource);
  }
}

std::shared_ptr<agent::PluginInstance> NativeRunner::instance(const std::string& key) {
  const std::lock_guard lock(mutex_);
  std::shared_ptr<agent::PluginInstance>& found = instances_[key];
  if (!found) {
    found = std::make_shared<agent::PluginInstance>(library_.table());
  }
  return found;
}

void NativeRunner::forget(const std::string& key) {
  const std::lock_guard lock(mutex_);
  instances_.erase(key);
}

ShellRunner::ShellRunner(ocf::Installation installation, std::string state_directory,
                         ScriptServices& services, ocf::Adjustment adjust)
    : installation_(std::move(installation)),
      state_directory_(std::move(state_directory)),
      services_(services),
      adjust_(std::move(adjust)) {}

executor::EndedFrame ShellRunner::run(executor::RunFrame&& frame, const ActionLink& link) {
  const std::uint64_t id = frame.id;
  std::vector<std::string> secrets = std::move(frame.secrets);
  agent::AgentCall call = call_of(std::move(frame), state_directory_);
  ActionLog output(call, std::move(secrets), agent::LogSeverity::info);
  const agent::LogSink log = output.sink();
  call.on_detail = [&output](auto name, auto value) { output.set_detail(name, value); };
  Description description;
  const bool checks_node = call.meta.contains(agent::kNodeCheck);
  if (checks_node ? call.standard == "ocf"
                  : call.interval.count() == 0 && shows_parameters(call.standard, call.action)) {
    description = description_of(ocf::script_path(installation_, call.provider, call.type), [&] {
      return ocf::describe_script(installation_, call.provider, call.type, kDescriptionTimeout);
    });
  }
  // A script answers an unknown action with any error, which would look like an outage.
  if (checks_node && !(description && agent::has_action(*description, call.action))) {
    return ended(id, agent::ActionResult::unimplemented());
  }
  if (description && call.action == "reload-agent" &&
      !agent::has_action(*description, call.action)) {
    call.action = "reload";  // as it was called before OCF 1.1
  }
  const auto script = [&](const ocf::Adjustment& tracking) {
    const auto run = call.standard == "lsb" ? ocf::run_init_script : ocf::run_shell_action;
    Subreaper subreaper;
    return run(call, installation_, link.on_group, log, [&](ProcessRequest& request) {
      if (!tracking && MarkedThread::current_mark() != 0) {  // Tracking has its own subreaper.
        subreaper.wrap(request, "");
      }
      // The daemon's deadline does not move if leftovers had to be terminated first.
      const auto left =
          std::chrono::ceil<Duration>(call.deadline - std::chrono::steady_clock::now());
      request.timeout = std::min(call.timeout, left + kDescriptionTimeout);
      request.is_cancelled = link.is_cancelled;
      for (const ocf::Adjustment* adjust : {&tracking, &std::as_const(adjust_)}) {
        if (*adjust) {
          (*adjust)(request);
        }
      }
    });
  };
  const auto [outcome, is_watched] = call.standard == "stonith"
                                         ? ScriptServices::Outcome{fence(call, link.on_group, log)}
                                         : services_.run(call, description.get(), script);
  executor::EndedFrame answer = ended(id, outcome.result, output, link);
  answer.watched = is_watched;
  if (outcome.timed_out) {
    answer.ending = executor::Ending::timed_out;
  }
  answer.was_killed = outcome.was_killed;
  if (description && !checks_node) {
    answer.kinds = parameter_kinds(*description);
  }
  return answer;
}

ocf::ShellOutcome ShellRunner::fence(const agent::AgentCall& call,
                                     const std::function<void(int)>& on_group,
                                     const agent::LogSink& log) {
  // An overloaded host must still fence, so the metadata may use the action's whole timeout.
  const auto begin = std::chrono::steady_clock::now();
  const Description described = description_of(
      ocf::fence_agent_path(installation_, call.type),
      [&] { return ocf::describe_fence_agent(installation_, call.type, call.timeout); });
  if (!described) {
    return {false, agent::ActionResult::failed("the metadata of agent stonith:" + call.type +
                                               " could not be read")};
  }
  agent::AgentCall rest = call;
  rest.timeout -= std::chrono::duration_cast<std::chrono::milliseconds>(
      std::chrono::steady_clock::now() - begin);
  return ocf::run_fence_agent(rest, *described, installation_, on_group, log);
}

ShellRunner::Description ShellRunner::description_of(
    const std::string& path, const std::function<Result<agent::AgentInfo>()>& read) {
  std::error_code failure;
  const auto changed = std::filesystem::last_write_time(path, failure);
  if (failure) {
    return nullptr;
  }
  std::promise<Description> promise;
  std::shared_future<Description> known;
  bool is_ours = false;
  {
    const std::lock_guard lock(mutex_);
    Known& entry = known_[path];
    is_ours = !entry.description.valid() || entry.changed != changed;
    if (is_ours) {
      entry = {changed, promise.get_future().share()};
    }
    known = entry.description;
  }
  if (is_ours) {
    auto info = read();
    if (!info) {  // it may have been in a hurry
      const std::lock_guard lock(mutex_);
      known_.erase(path);
    }
    promise.set_value(info ? std::make_shared<const agent::AgentInfo>(std::move(*info)) : nullptr);
  }
  return known.get();
}

}  // namespace mainstay::executor::host
