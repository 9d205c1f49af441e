// SPDX-License-Identifier: Apache-2.0
// Background jobs, for work that may take longer than any action. Agents include
// <mainstay/agent_tools.h>.
//
// A job runs ResourceAgent::custom_action() in a process of its own, with the resource's
// parameters and without a timeout. It survives restarts of the agent host and of the daemon, but
// no reboot. ActionContext::progress() and the result reach job_status(). The agent's stop must
// call clear_job().
#pragma once

#include <algorithm>
#include <optional>
#include <sstream>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_service.h"

namespace mainstay::agent {

struct JobStatus {
  std::optional<Process> process;      ///< while it runs
  std::string progress;                ///< its last ActionContext::progress()
  std::optional<ActionResult> result;  ///< after it has ended; a failure if it was killed
};

/// Whether this action runs as a job. Use it to refuse a direct call of a job's action.
inline bool is_job(const ActionContext& context) {
  return context.meta(kJobFiles).has_value() && context.is_last();
}

/// Nothing if the job has not been started since the last clear_job().
inline std::optional<JobStatus> job_status(const ActionContext& context, const std::string& job) {
  if (detail::recorded_mark(context, job) == 0) {
    return std::nullopt;
  }
  const std::string files = detail::job_files(context, job);
  JobStatus status;
  status.progress = detail::read_small_file(files + ".progress").value_or("");
  if (const Process process = detail::recorded_process(context, job);
      process.pid > 0 && is_running(process)) {
    status.process = process;
  } else if (const auto result = detail::read_small_file(files + ".result")) {
    status.result = {static_cast<OcfExitCode>(detail::leading_number<int>(*result)),
                     result->substr(result->find(' ') + 1)};
  } else {
    status.result = ActionResult::failed("the job was interrupted");
  }
  return status;
}

/// Kills the job and its programs, and removes its status.
inline ActionResult clear_job(const ActionContext& context, const std::string& job) {
  ActionResult cleared = detail::clear_service(context, job);
  if (cleared.code == OcfExitCode::success) {
    ::unlink((detail::job_files(context, job) + ".progress").c_str());
    ::unlink((detail::job_files(context, job) + ".result").c_str());
  }
  return cleared;
}

/// Starts the action `job` in the background, unless it is running. The job can read and write the
/// record, but cannot set details or share a text.
inline ActionResult start_job(const ActionContext& context, const std::string& job,
                              const ServiceLimits& limits = {}) {
  const abi::ActionInput& input = context.input();
  if (input.size <= offsetof(abi::ActionInput, plugin_file) || input.plugin_file == nullptr) {
    return ActionResult::not_installed("background jobs require mainstay 0.5.0 or later");
  }
  if (const auto status = job_status(context, job); status && status->process) {
    return ActionResult::ok();
  }
  if (ActionResult cleared = clear_job(context, job); cleared.code != OcfExitCode::success) {
    return cleared;
  }
  ProgramOptions options{.limits = limits};
  const auto set = [&options](std::string name, std::string_view value) {
    std::replace(name.begin(), name.end(), '-', '_');
    options.environment.push_back(name.append("=").append(value));
  };
  for (char** variable = environ; *variable != nullptr; ++variable) {
    if (!std::string_view(*variable).starts_with("OCF_RESKEY_")) {
      options.environment.emplace_back(*variable);
    }
  }
  for (const auto& [name, value] : context.parameters()) {
    set(std::string("OCF_RESKEY_") + name, value);
  }
  set("OCF_RESKEY_CRM_meta_on_node", node_name(context));
  set(std::string("OCF_RESKEY_CRM_meta_") + kJobFiles, detail::job_files(context, job));
  set("OCF_RESOURCE_INSTANCE", context.resource_id());
  set("HA_RSCTMP", context.state_directory());
  return detail::spawn_foreground(context, {input.ocf_program, input.plugin_file, input.type, job},
                                  options, job);
}

}  // namespace mainstay::agent
