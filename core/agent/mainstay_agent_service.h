// SPDX-License-Identifier: Apache-2.0
// Starts, finds and stops the process of a resource. Agents include <mainstay/agent_tools.h>.
//
// The PID and the start time are recorded in the state directory, so a new agent host finds the
// service. The service is not a child of the agent host, and therefore never becomes its zombie.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_process.h"
#include "core/agent/mainstay_agent_program.h"
#include "core/agent/mainstay_agent_readiness.h"
#include "core/agent/mainstay_agent_values.h"

namespace mainstay::agent {

/// The path of a file of this resource in the state directory, which is emptied at boot.
inline std::string state_path(const ActionContext& context, const std::string& suffix) {
  return std::string(context.state_directory()) + "/" + std::string(context.type()) + "-" +
         std::string(context.resource_id()) + suffix;
}

namespace detail {

inline std::string record_path(const ActionContext& context) {
  return state_path(context, ".process");
}

inline void record_service(const ActionContext& context, const Process& process) {
  const std::string path = record_path(context);
  const std::string temporary = path + ".new";
  const std::string text =
      std::to_string(process.pid) + " " + std::to_string(process.start_time) + "\n";
  const Descriptor file(
      ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600));
  if (!file || ::write(file.get(), text.data(), text.size()) != std::ssize(text) ||
      std::rename(temporary.c_str(), path.c_str()) != 0) {
    throw_errno("cannot write " + path);
  }
}

/// The program is executed only after its process has been recorded. If the agent host dies
/// earlier, the process exits, so no service can run without a record.
inline ActionResult spawn_foreground(const ActionContext& context, CommandLine command) {
  const std::vector<char*> arguments = arguments_of(command);
  Channel control = Channel::sockets();
  const pid_t parent = ::fork();
  if (parent < 0) {
    throw_errno("cannot run " + command[0]);
  }
  if (parent == 0) {
    isolate_child(STDERR_FILENO, STDERR_FILENO, control.theirs.get());
    if (::_Fork() == 0 && ::setsid() > 0 && ::chdir("/") == 0) {
      send_number(kControlSocket, ::getpid());
      if (receive_number(kControlSocket) != 0) {
        execute(arguments);
      }
    }
    ::_exit(0);
  }
  control.theirs = Descriptor();
  reap(parent);
  const auto process = find_process(receive_number(control.ours.get()));
  if (!process) {
    return ActionResult::failed("cannot create a process for " + command[0]);
  }
  record_service(context, *process);
  send_number(control.ours.get(), 1);
  const int error = receive_number(control.ours.get());
  return error == 0 ? ActionResult::ok() : cannot_execute(command[0], error);
}

}  // namespace detail

// In the following functions, `pid_file` is the file that a daemonizing service writes. It is empty
// for a service that stays in the foreground.

/// The running process of the resource. With a PID file, this also finds a daemon that was started
/// outside the cluster.
inline std::optional<Process> find_service(const ActionContext& context,
                                           const std::string& pid_file = {}) {
  Process recorded;
  std::istringstream(detail::read_small_file(detail::record_path(context)).value_or("")) >>
      recorded.pid >> recorded.start_time;
  if (recorded.pid > 0 && is_running(recorded)) {
    return recorded;
  }
  const auto named = pid_file.empty() ? std::nullopt : read_pid_file(pid_file);
  if (!named || (named->pid == recorded.pid && *named != recorded)) {
    return std::nullopt;
  }
  detail::record_service(context, *named);
  return named;
}

/// Starts the service unless it is running. It may not be ready yet when this returns. The service
/// writes its output to the log of the agent host.
inline ActionResult start_service(const ActionContext& context, const CommandLine& command,
                                  const std::string& pid_file = {}) {
  if (find_service(context, pid_file)) {
    return ActionResult::ok();
  }
  ::unlink(detail::record_path(context).c_str());
  if (pid_file.empty()) {
    return detail::spawn_foreground(context, command);
  }
  ::unlink(pid_file.c_str());  // Some daemons do not overwrite a stale PID file.
  if (const ProgramResult launcher = detail::run_child(command, time_left(context), false);
      !launcher) {
    return launcher.result;
  }
  if (!wait_until(time_left(context),
                  [&] { return find_service(context, pid_file).has_value(); })) {
    return ActionResult::failed(command[0] + " did not write the PID of a running process to " +
                                pid_file);
  }
  return ActionResult::ok();
}

/// Ends the service with end_process(). Succeeds if the service is not running.
inline ActionResult stop_service(const ActionContext& context, const std::string& pid_file = {}) {
  // A daemon that has replaced itself is a second process, which the PID file names.
  while (const auto process = find_service(context, pid_file)) {
    if (!end_process(*process, time_left(context))) {
      return ActionResult::failed("process " + std::to_string(process->pid) +
                                  " or one of its workers is still running after SIGKILL");
    }
  }
  if (!pid_file.empty()) {
    ::unlink(pid_file.c_str());
  }
  ::unlink(detail::record_path(context).c_str());
  return ActionResult::ok();
}

/// A complete agent for one server process, with event-driven monitoring. A derived class provides
/// the command line and, usually, a health check.
class ServiceAgent : public ResourceAgent {
 public:
  virtual CommandLine command(const ActionContext&) = 0;
  /// Called only while the process is running. Returns ok(), promoted() or a failure.
  virtual ActionResult check(const ActionContext&) { return ActionResult::ok(); }
  /// Override this if the command daemonizes. It must not throw, because stop calls it.
  virtual std::string pid_file(const ActionContext&) { return {}; }

  /// Returns when check() succeeds, the process exits or the time is used up.
  ActionResult start(const ActionContext& context) override {
    ActionResult state = start_service(context, command(context), pid_file(context));
    if (state.code != OcfExitCode::success) {
      return state;
    }
    wait_until(time_left(context), [&] {
      state = ServiceAgent::monitor(context);
      return state.code != OcfExitCode::err_generic;
    });
    if (state.code == OcfExitCode::not_running) {
      return ActionResult::failed("the service exited during its start. See the journal");
    }
    const bool is_up = state.code == OcfExitCode::running_promoted ||
                       state.code == OcfExitCode::degraded ||
                       state.code == OcfExitCode::degraded_promoted;
    return is_up ? ActionResult::ok() : state;
  }

  ActionResult stop(const ActionContext& context) override {
    return stop_service(context, pid_file(context));
  }

  ActionResult monitor(const ActionContext& context) override {
    const auto process = find_service(context, pid_file(context));
    if (!process || !exits_.follow(context, *process)) {
      return ActionResult::not_running("the service is not running");
    }
    return check(context);
  }

  /// Building the command line validates the typed parameters that it contains.
  ActionResult validate_all(const ActionContext& context) override {
    command(context);
    return ActionResult::ok();
  }

  WatchStart watch(const ActionContext& context, const Watcher& watcher) override {
    return exits_.begin(context, watcher);
  }

 private:
  ProcessWatch exits_;
};

}  // namespace mainstay::agent
