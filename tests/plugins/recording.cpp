// SPDX-License-Identifier: Apache-2.0
// ocf:test:Recording: a service with commands, a background job and a record.
#include <unistd.h>

#include <csignal>
#include <string>

#include "core/agent/mainstay_agent_tools.h"

namespace {

namespace agent = mainstay::agent;
using agent::ActionContext;
using agent::ActionResult;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "gate", .shortdesc = "The job ends when this file exists"},
    {.name = "mode", .default_value = "safe", .values = "safe fast refuse"},
    {.name = "word", .secret = true},
    {.name = "script", .default_value = "exec sleep 600"},
});
constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start"},
    {.name = "stop"},
    {.name = "monitor"},
    {.name = "validate-all"},
    {.name = "write",
     .timeout_ms = 90'000,
     .description = "Replaces the record",
     .arguments = "value version",
     .destructive = true},
    {.name = "launch", .description = "Starts the job"},
    {.name = "inspect", .description = "Prints the state of the job and of the record"},
    {.name = "crash", .description = "Crashes"},
});
constexpr agent::Description kDescription{.provider = "test",
                                          .type = "Recording",
                                          .parameters = kParameters,
                                          .actions = kActions,
                                          .leaves_processes = true};

ActionResult write(const ActionContext& context, const std::string& value) {
  const std::string version(
      context.argument("version").value_or(std::string(agent::read_record(context).version)));
  const agent::WriteResult written =
      agent::write_record(context, version, value, agent::time_left(context));
  if (written.outcome == agent::WriteOutcome::conflict) {
    return ActionResult::failed("conflict");
  }
  return written ? ActionResult::ok() : ActionResult::failed(written.text);
}

ActionResult run_job(const ActionContext& context) {
  const std::string word(context.parameter("word"));
  context.progress("copying with " + word);
  agent::wait_until(std::chrono::minutes(5), [&] {
    return ::access(std::string(context.parameter("gate")).c_str(), F_OK) == 0;
  });
  const ActionResult written = write(context, "copied");
  return written.code == agent::OcfExitCode::success ? ActionResult::failed("ended with " + word)
                                                     : written;
}

std::string state_of(const ActionContext& context) {
  const agent::RecordView record = agent::read_record(context);
  std::string text = "value=" + record.value + (record.is_managed ? " managed" : " unmanaged");
  for (const agent::ClusterNode& node : record.nodes) {
    text += " " + node.name + "=" + node.shared;
  }
  if (const auto service = agent::find_service(context)) {
    text += " service=" + std::to_string(service->pid);
  }
  const auto job = agent::job_status(context, "copy");
  if (!job) {
    return text + " no job";
  }
  return text + (job->process ? " job=" + std::to_string(job->process->pid) + " " + job->progress
                              : " result=" + std::to_string(static_cast<int>(job->result->code)) +
                                    " " + job->result->reason);
}

class Recording final : public agent::ServiceAgent {
 public:
  agent::CommandLine command(const ActionContext& context) override {
    return {"sh", "-c", agent::text_parameter(context, "script")};
  }
  agent::ProgramOptions options(const ActionContext& context) override {
    return {.log_file = std::string(context.parameter("gate")) + ".log",
            .limits = {.open_files = 777}};
  }
  ActionResult check(const ActionContext& context) override {
    agent::share(context, "hello");
    return ::access((std::string(context.parameter("gate")) + ".unready").c_str(), F_OK) == 0
               ? ActionResult::failed("not ready")
               : ActionResult::ok();
  }
  ActionResult stop(const ActionContext& context) override {
    const ActionResult cleared = agent::clear_job(context, "copy");
    return cleared.code == agent::OcfExitCode::success ? ServiceAgent::stop(context) : cleared;
  }
  ActionResult validate_all(const ActionContext& context) override {
    if (context.parameter("mode") == "fast") {
      context.log(agent::LogSeverity::warning, "this mode can lose data");
    }
    return context.parameter("mode") == "refuse" ? ActionResult::misconfigured("an obstacle")
                                                 : ActionResult::ok();
  }
  ActionResult custom_action(const ActionContext& context) override {
    if (context.action() == "write") {
      context.log(agent::LogSeverity::notice,
                  "timeout=" + std::to_string(context.timeout().count()));
      return write(context, std::string(context.argument("value").value_or("")));
    }
    if (context.action() == "launch") {
      return agent::start_job(context, "copy");
    }
    if (context.action() == "inspect") {
      return {agent::OcfExitCode::success, state_of(context)};
    }
    if (context.action() == "crash") {
      ::raise(SIGSEGV);
    }
    return context.action() == "copy" && agent::is_job(context) ? run_job(context)
                                                                : ActionResult::unimplemented();
  }
};

}  // namespace

MAINSTAY_AGENT_PLUGIN(Recording, kDescription)
