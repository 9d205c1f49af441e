// SPDX-License-Identifier: Apache-2.0
// ocf:pacemaker:ClusterMon: runs crm_mon as a daemon that writes the status to an HTML file.
#include <pwd.h>

#include <array>
#include <csignal>
#include <filesystem>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_process.h"
#include "core/agent/mainstay_agent_readiness.h"
#include "core/agent/mainstay_agent_values.h"
#include "core/base/read_file.h"
#include "core/base/shell_quote.h"
#include "plugins/shared/process/cluster_tool.h"
#include "plugins/shared/process/program.h"
#include "plugins/shared/pseudo/steps.h"

namespace mainstay::clustermon {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;
using agent::detail::leading_number;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "user",
     .shortdesc = "User",
     .longdesc = "The user that runs crm_mon.",
     .default_value = "root"},
    {.name = "update",
     .shortdesc = "Update interval",
     .longdesc = "The time between updates of the file, in milliseconds. A value below 1000 is in "
                 "seconds.",
     .default_value = "15000",
     .type = agent::ParameterType::integer},
    {.name = "extra_options",
     .shortdesc = "Options for crm_mon",
     .longdesc = "Additional command-line options for crm_mon, in shell syntax.",
     .default_value = ""},
    {.name = "pidfile",
     .shortdesc = "PID file",
     .longdesc = "The PID file of crm_mon. The default is ClusterMon_RESOURCE.pid in /tmp.",
     .unique = true},
    {.name = "htmlfile",
     .shortdesc = "HTML file",
     .longdesc = "The file that crm_mon writes. The default is ClusterMon_RESOURCE.html in /tmp.",
     .unique = true},
});

constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start"},
    {.name = "stop"},
    {.name = "monitor", .interval_ms = 10'000},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all", .timeout_ms = 30'000},
});

// The capabilities are not restricted, because the PAM modules of su can require any of them.
constexpr agent::Description kDescription{
    .provider = "pacemaker",
    .type = "ClusterMon",
    .version = "1.2",
    .shortdesc = "Cluster status in an HTML file",
    .longdesc =
        "Runs crm_mon as a daemon that periodically writes the cluster status to an HTML "
        "file.",
    .parameters = kParameters,
    .actions = kActions,
    .leaves_processes = true,
    .tested_scripts = "2.1.5=5fab98e2d4a8 3.0.0=b4c97aa613a7 3.0.3=46f84840d35f",
    .script_defaults = "pidfile htmlfile",
};

constexpr std::size_t kMaxFile = 65'536;

std::string file_of(const ActionContext& context, const char* parameter, const char* extension) {
  return pseudo::parameter_or(context, parameter,
                              "/tmp/ClusterMon_" + std::string(context.resource_id()) + extension);
}

pseudo::StateFile pid_file(const ActionContext& context) {
  return pseudo::StateFile(file_of(context, "pidfile", ".pid"));
}

/// 0 if the parameter is invalid.
int update_seconds(const ActionContext& context) {
  const std::string text = pseudo::parameter_or(context, "update", "15000");
  const bool is_number = text.find_first_not_of("0123456789") == std::string::npos;
  const int update = is_number ? leading_number<int>(text) : 0;
  return update < 1000 ? update : update / 1000;
}

/// The process, if it is the resource's crm_mon. Newer scripts do not pass it the PID file.
std::optional<agent::Process> as_daemon(int pid, const ActionContext& context) {
  const auto daemon = agent::find_process(pid);
  const std::string command =
      read_file("/proc/" + std::to_string(pid) + "/cmdline", kMaxFile).value_or("");
  const std::size_t program = command.find(std::string("crm_mon") + '\0');
  const auto has = [&](const std::string& word) {
    return command.find('\0' + word + '\0', program) != std::string::npos;
  };
  const bool is_ours = has(pid_file(context).path()) ||
                       (!has("-p") && has("--output-to=" + file_of(context, "htmlfile", ".html")));
  return is_ours ? daemon : std::nullopt;
}

/// The resource's crm_mon, if it is running. The PID file alone is not trusted:
/// it can be stale, and any user can create it in /tmp.
std::optional<agent::Process> find_daemon(const ActionContext& context) {
  const pseudo::StateFile file = pid_file(context);
  return as_daemon(
      file.exists() ? leading_number<int>(read_file(file.path(), kMaxFile).value_or("")) : 0,
      context);
}

/// Also finds a crm_mon whose PID file was removed, as the cleanup of /tmp does. A container can
/// have a PID file with the same path.
std::optional<agent::Process> search_daemon(const ActionContext& context) {
  std::optional<agent::Process> daemon = find_daemon(context);
  for (const pid_t pid : daemon ? std::vector<pid_t>() : agent::detail::all_pids()) {
    std::error_code gone;
    if (const auto found = as_daemon(pid, context);
        found && std::filesystem::equivalent("/proc/" + std::to_string(pid) + "/ns/mnt",
                                             "/proc/self/ns/mnt", gone)) {
      daemon = found;
    }
  }
  return daemon;
}

std::vector<std::string> start_command(const ActionContext& context) {
  const std::string line =
      shell_quote(process::cluster_tool(context, "crm_mon")) + " -d -p " +
      shell_quote(pid_file(context).path()) + " -i " + std::to_string(update_seconds(context)) +
      " " + std::string(context.parameter("extra_options")) +
      " --output-as=html --output-to=" + shell_quote(file_of(context, "htmlfile", ".html"));
  const std::string user(context.configured("user").value_or(""));
  if (user.empty()) {
    return {"sh", "-c", line};
  }
  return {"su", "--login", "--command", line, "--", user};
}

bool user_exists(const std::string& name) {
  passwd entry{};
  passwd* found = nullptr;
  std::array<char, 16384> text{};
  ::getpwnam_r(name.c_str(), &entry, text.data(), text.size(), &found);
  return found != nullptr;
}

class ClusterMonAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    if (search_daemon(context)) {
      return ActionResult::ok();
    }
    if (ActionResult checked = validate_all(context); checked.code != OcfExitCode::success) {
      return checked;
    }
    const auto end = process::run_program(start_command(context),
                                          ActionContext::Clock::now() + agent::time_left(context));
    if (!end || end->code != 0) {
      return ActionResult::failed("cannot start crm_mon: " +
                                  (end ? end->error : end.error().context));
    }
    // crm_mon writes its PID file after it has detached, and it has no readiness notification.
    if (!agent::wait_until(agent::time_left(context),
                           [&] { return find_daemon(context).has_value(); })) {
      return ActionResult::failed("crm_mon did not write its PID file " + pid_file(context).path());
    }
    return ActionResult::ok();
  }

  ActionResult stop(const ActionContext& context) override {
    while (const auto daemon = search_daemon(context)) {
      agent::send_signal(*daemon, SIGKILL);
      if (!agent::wait_for_exit(*daemon, agent::time_left(context))) {
        return ActionResult::failed("crm_mon is still running after SIGKILL");
      }
    }
    // A PID file that remains is harmless, but a failed stop would fence the node.
    static_cast<void>(pid_file(context).remove());
    return ActionResult::ok();
  }

  ActionResult monitor(const ActionContext& context) override {
    return search_daemon(context) ? ActionResult::ok() : ActionResult::not_running();
  }

  ActionResult validate_all(const ActionContext& context) override {
    if (update_seconds(context) == 0) {
      return {OcfExitCode::err_args, "update must be a positive integer"};
    }
    const std::string user = pseudo::parameter_or(context, "user", "root");
    if (context.check_level() == 10 && !user_exists(user)) {
      return {OcfExitCode::err_args, "user " + user + " does not exist"};
    }
    return ActionResult::ok();
  }
};

}  // namespace
}  // namespace mainstay::clustermon

MAINSTAY_AGENT_PLUGIN(mainstay::clustermon::ClusterMonAgent, mainstay::clustermon::kDescription)
