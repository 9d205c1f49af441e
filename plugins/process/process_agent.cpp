// SPDX-License-Identifier: Apache-2.0
// ocf:mainstay:process: any server program as a resource.
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <optional>
#include <string>
#include <tuple>
#include <variant>

#include "core/agent/mainstay_agent_service.h"
#include "plugins/process/settings.h"

namespace mainstay::process_agent {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;
using agent::ProgramOptions;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "command",
     .shortdesc = "Command line",
     .longdesc = "The absolute path of the program, followed by its arguments. Single or double "
                 "quotes keep an argument together. No shell interprets the command.",
     .required = true},
    {.name = "user",
     .shortdesc = "User",
     .longdesc = "The name of the user that runs the program, with its supplementary groups.",
     .default_value = "root"},
    {.name = "group",
     .shortdesc = "Group",
     .longdesc = "The name of the program's primary group. The default is the user's group."},
    {.name = "directory",
     .shortdesc = "Working directory",
     .longdesc = "The working directory of the program.",
     .default_value = "/"},
    {.name = "environment",
     .shortdesc = "Environment variables",
     .longdesc = "A list of NAME=VALUE, quoted like the command. PATH, HOME, USER and LOGNAME are "
                 "set by default."},
    {.name = "pid_file",
     .shortdesc = "PID file of a daemon",
     .longdesc = "The PID file that the program writes if it daemonizes. A start and a stop delete "
                 "this file. Without this parameter, the program must stay in the foreground.",
     .unique = true},
    {.name = "log_file",
     .shortdesc = "Log file",
     .longdesc = "The file to which the program's output is appended. The user must be able to "
                 "write it. By default, the output goes to the journal, with the identifier "
                 "process-ID."},
    {.name = "stop_signal",
     .shortdesc = "Stop signal",
     .longdesc = "The signal that ends the program: TERM, INT, QUIT, HUP, USR1, USR2, WINCH or "
                 "KILL.",
     .default_value = "TERM"},
    {.name = "check_port",
     .shortdesc = "TCP port to check",
     .longdesc = "A TCP port that must accept connections.",
     .type = agent::ParameterType::integer},
    {.name = "check_address",
     .shortdesc = "Address to check",
     .longdesc = "The IPv4 or IPv6 address for check_port.",
     .default_value = "127.0.0.1"},
    {.name = "check_file",
     .shortdesc = "File to check",
     .longdesc = "A file or socket that must exist. If it exists before a start, the start waits "
                 "until the program replaces or updates it."},
    {.name = "check_command",
     .shortdesc = "Command to check",
     .longdesc = "A command that must exit with 0. It has the syntax, user, group, directory and "
                 "environment of the program."},
});

constexpr auto kActions = std::to_array<agent::Action>({
    {.name = "start"},
    {.name = "stop"},
    {.name = "monitor", .interval_ms = 10'000},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all", .timeout_ms = 5'000},
});

// The capabilities are not restricted, because the program can require any of them.
constexpr agent::Description kDescription{
    .provider = "mainstay",
    .type = "process",
    .shortdesc = "Any server program",
    .longdesc =
        "Runs a program that stays in the foreground or writes a PID file, and detects its exit "
        "immediately. A start waits until the configured checks pass, and each monitor repeats "
        "them.",
    .parameters = kParameters,
    .actions = kActions,
    .leaves_processes = true,
};

/// The inode and the time of its last change.
using FileVersion = std::tuple<ino_t, time_t, long>;

std::optional<FileVersion> version_of(const std::string& path) {
  struct stat file {};
  if (::stat(path.c_str(), &file) != 0) {
    return std::nullopt;
  }
  return FileVersion(file.st_ino, file.st_ctim.tv_sec, file.st_ctim.tv_nsec);
}

ActionResult check_port(const ActionContext& context) {
  if (context.parameter("check_port").empty()) {
    return ActionResult::ok();
  }
  return agent::check_tcp({.address = agent::text_parameter(context, "check_address"),
                           .port = agent::port_parameter(context, "check_port")},
                          agent::time_left(context));
}

ActionResult check_command(const ActionContext& context) {
  const agent::CommandLine command = command_parameter(context, "check_command");
  if (command.empty()) {
    return ActionResult::ok();
  }
  const auto options = program_options(context);
  const auto* usable = std::get_if<ProgramOptions>(&options);
  return usable == nullptr ? std::get<ActionResult>(options)
                           : agent::run_program(command, agent::time_left(context), *usable).result;
}

/// Throws for a value that is invalid on every node.
void validate_syntax(const ActionContext& context) {
  if (command_parameter(context, "command").empty()) {
    agent::detail::reject(context, "command", "a command line");
  }
  command_parameter(context, "check_command");
  for (const char* name : {"directory", "pid_file", "log_file", "check_file"}) {
    path_parameter(context, name);
  }
  if (!context.parameter("check_port").empty()) {
    agent::port_parameter(context, "check_port");
  }
  if (!configured_signal(context)) {
    agent::detail::reject(context, "stop_signal",
                          "TERM, INT, QUIT, HUP, USR1, USR2, WINCH or KILL");
  }
}

class ProcessAgent final : public agent::ServiceAgent {
 public:
  agent::CommandLine command(const ActionContext& context) override {
    return command_parameter(context, "command");
  }

  std::string pid_file(const ActionContext& context) override {
    const std::string path = agent::text_parameter(context, "pid_file");
    return path.starts_with('/') ? path : std::string();
  }

  int stop_signal(const ActionContext& context) override {
    return configured_signal(context).value_or(SIGTERM);
  }

  ProgramOptions options(const ActionContext& context) override {
    ProgramOptions options = std::get<ProgramOptions>(program_options(context));
    options.log_file = path_parameter(context, "log_file");
    // The standard error of an OCF executable is a pipe that closes after the action.
    if (options.log_file.empty() && context.is_last()) {
      options.log_file = "/dev/null";
    }
    return options;
  }

  ActionResult check(const ActionContext& context) override {
    if (const std::string file = path_parameter(context, "check_file"); !file.empty()) {
      const auto version = version_of(file);
      if (!version || (context.action() == "start" && version == stale_file_)) {
        return ActionResult::failed(file + (version ? " was not updated" : " does not exist"));
      }
    }
    const ActionResult port = check_port(context);
    return port.code == OcfExitCode::success ? check_command(context) : port;
  }

  ActionResult start(const ActionContext& context) override {
    if (ActionResult valid = validate_all(context); valid.code != OcfExitCode::success) {
      return valid;
    }
    const bool is_running = agent::find_service(context, pid_file(context)).has_value();
    stale_file_ = is_running ? std::nullopt : version_of(path_parameter(context, "check_file"));
    return ServiceAgent::start(context);
  }

  /// As in ocf:heartbeat:anything, an exit without a stop is a failure.
  ActionResult monitor(const ActionContext& context) override {
    const ActionResult state = ServiceAgent::monitor(context);
    return state.code == OcfExitCode::not_running && agent::was_started(context)
               ? ActionResult::failed("the process has exited")
               : state;
  }

  ActionResult validate_all(const ActionContext& context) override {
    validate_syntax(context);
    const auto options = program_options(context);
    if (const auto* missing = std::get_if<ActionResult>(&options)) {
      return *missing;
    }
    for (const std::string& path :
         {command(context).front(), std::get<ProgramOptions>(options).directory}) {
      if (!path.empty() && ::access(path.c_str(), X_OK) != 0) {
        return ActionResult::not_installed(path + " does not exist or is not executable");
      }
    }
    return ActionResult::ok();
  }

 private:
  std::optional<FileVersion> stale_file_;  ///< check_file before the current start
};

}  // namespace
}  // namespace mainstay::process_agent

MAINSTAY_AGENT_PLUGIN(mainstay::process_agent::ProcessAgent, mainstay::process_agent::kDescription)
