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
#include <random>
#include <sstream>
#include <string>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_process.h"
#include "core/agent/mainstay_agent_program.h"
#include "core/agent/mainstay_agent_readiness.h"
#include "core/agent/mainstay_agent_scope.h"
#include "core/agent/mainstay_agent_values.h"

namespace mainstay::agent {

/// The path of a file of this resource in the state directory, which is emptied at boot.
inline std::string state_path(const ActionContext& context, const std::string& suffix) {
  return std::string(context.state_directory()) + "/" + std::string(context.type()) + "-" +
         std::string(context.resource_id()) + suffix;
}

namespace detail {

// `job` is the name of a background job, or empty for the service itself.

inline std::string job_files(const ActionContext& context, const std::string& job) {
  return state_path(context, job.empty() ? "" : ".job-" + job);
}

inline std::string record_path(const ActionContext& context, const std::string& job = {}) {
  return job_files(context, job) + ".process";
}

inline std::string mark_path(const ActionContext& context, const std::string& job = {}) {
  return job_files(context, job) + ".mark";
}

inline void replace_file(const std::string& path, const std::string& text) {
  const std::string temporary = path + ".new";
  const Descriptor file(
      ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600));
  if (!file || ::write(file.get(), text.data(), text.size()) != std::ssize(text) ||
      std::rename(temporary.c_str(), path.c_str()) != 0) {
    throw_errno("cannot write " + path);
  }
}

inline void record_service(const ActionContext& context, const Process& process,
                           const std::string& job = {}) {
  replace_file(record_path(context, job),
               std::to_string(process.pid) + " " + std::to_string(process.start_time) + "\n");
}

inline Process recorded_process(const ActionContext& context, const std::string& job = {}) {
  Process recorded;
  std::istringstream(read_small_file(record_path(context, job)).value_or("")) >> recorded.pid >>
      recorded.start_time;
  return recorded;
}

/// Chooses and records the mark for a start. See marked_processes().
inline rlim_t record_mark(const ActionContext& context, const std::string& job = {}) {
  constexpr rlim_t kLeast = rlim_t{1} << 30U;
  const rlim_t mark = kLeast + std::random_device()() % (2 * kLeast);
  replace_file(mark_path(context, job), std::to_string(mark) + "\n");
  return mark;
}

/// Returns 0 if the service has not been started since its last stop.
inline rlim_t recorded_mark(const ActionContext& context, const std::string& job = {}) {
  rlim_t mark = 0;
  std::istringstream(read_small_file(mark_path(context, job)).value_or("")) >> mark;
  return mark;
}

/// Kills every process of the last start, and then removes the records of that start.
inline ActionResult clear_service(const ActionContext& context, const std::string& job = {}) {
  const rlim_t mark = recorded_mark(context, job);
  std::vector<Process> workers;
  // A worker can fork between the search and the signal, so the search is repeated.
  if (!wait_until(time_left(context), [&] {
        workers = marked_processes(mark);
        for (const Process& worker : workers) {
          send_signal(worker, SIGKILL);
        }
        return workers.empty();
      })) {
    return ActionResult::failed("worker process " + std::to_string(workers.front().pid) +
                                " is still running after SIGKILL");
  }
  ::unlink(record_path(context, job).c_str());
  ::unlink(mark_path(context, job).c_str());
  return ActionResult::ok();
}

/// The program is executed only after its process has been recorded. If the agent host dies
/// earlier, the process exits, so no service can run without a record.
inline ActionResult spawn_foreground(const ActionContext& context, const CommandLine& command,
                                     const ProgramOptions& options, const std::string& job = {}) {
  Launch launch(command, options, record_mark(context, job), service_identifier(context, job));
  Channel control = Channel::sockets();
  const pid_t parent = ::fork();
  if (parent < 0) {
    throw_errno("cannot run " + launch.program());
  }
  if (parent == 0) {
    isolate_child(STDERR_FILENO, STDERR_FILENO, control.theirs.get());
    if (::_Fork() == 0 && ::setsid() > 0 && ::chdir("/") == 0) {
      send_number(kControlSocket, ::getpid());
      if (receive_number(kControlSocket) != 0) {
        launch.apply_options();
        launch.execute();
      }
    }
    ::_exit(0);
  }
  control.theirs = Descriptor();
  reap(parent);
  const auto process = find_process(receive_number(control.ours.get()));
  if (!process) {
    return ActionResult::failed("cannot create a process for " + launch.program());
  }
  record_service(context, *process, job);
  enter_scope(context, job, {*process}, options.limits);
  send_number(control.ours.get(), 1);
  const int error = receive_number(control.ours.get());
  return error == 0 ? ActionResult::ok() : launch.failure(error);
}

}  // namespace detail

// In the following functions, `pid_file` is the file that a daemonizing service writes. It is empty
// for a service that stays in the foreground.

/// The running process of the resource. With a PID file, this also finds a daemon that was started
/// outside the cluster.
inline std::optional<Process> find_service(const ActionContext& context,
                                           const std::string& pid_file = {}) {
  const Process recorded = detail::recorded_process(context);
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

/// Whether start_service() has launched the service since the last successful stop_service().
inline bool was_started(const ActionContext& context) {
  return detail::recorded_mark(context) != 0;
}

/// The last lines that the service has written since its start, for the reason of a failure. It
/// starts a process. Empty if neither the journal nor a log file has them.
inline std::string service_output(const ActionContext& context,
                                  const ProgramOptions& options = {}) {
  struct stat started {};
  return ::stat(detail::mark_path(context).c_str(), &started) == 0
             ? detail::last_output(context, options, started.st_mtime)
             : "";
}

/// Starts the service unless it is running. It may not be ready yet when this returns. The workers
/// of a previous main process are killed first. Under systemd, the service runs in a scope of
/// its own, and writes its output to the journal with the identifier TYPE-ID.
inline ActionResult start_service(const ActionContext& context, const CommandLine& command,
                                  const std::string& pid_file = {},
                                  const ProgramOptions& options = {}) {
  if (find_service(context, pid_file)) {
    return ActionResult::ok();
  }
  if (ActionResult cleared = detail::clear_service(context); cleared.code != OcfExitCode::success) {
    return cleared;
  }
  if (pid_file.empty()) {
    return detail::spawn_foreground(context, command, options);
  }
  const rlim_t mark = detail::record_mark(context);
  detail::Launch launch(command, options, mark, detail::service_identifier(context, ""));
  ::unlink(pid_file.c_str());  // Some daemons do not overwrite a stale PID file.
  if (ProgramResult launcher = detail::run_child(launch, time_left(context), false); !launcher) {
    const std::string output = launcher.exit_code > 0 ? service_output(context, options) : "";
    launcher.result.reason += output.empty() ? "" : ": " + output;
    return launcher.result;
  }
  if (!wait_until(time_left(context),
                  [&] { return find_service(context, pid_file).has_value(); })) {
    return ActionResult::failed(command[0] + " did not write the PID of a running process to " +
                                pid_file);
  }
  detail::enter_scope(context, "", detail::marked_processes(mark), options.limits);
  return ActionResult::ok();
}

/// Ends the service with end_process(), and then kills its remaining descendants, even if the main
/// process had already exited. Succeeds if the service is not running.
inline ActionResult stop_service(const ActionContext& context, const std::string& pid_file = {},
                                 int signal = SIGTERM) {
  // A daemon that has replaced itself is a second process, which the PID file names.
  while (const auto process = find_service(context, pid_file)) {
    if (!end_process(*process, time_left(context), signal)) {
      return ActionResult::failed("process " + std::to_string(process->pid) +
                                  " or one of its workers is still running after SIGKILL");
    }
  }
  if (!pid_file.empty()) {
    ::unlink(pid_file.c_str());
  }
  return detail::clear_service(context);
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
  /// The user, directory, environment and log file of the service.
  virtual ProgramOptions options(const ActionContext&) { return {}; }
  /// The signal that ends the main process. It must not throw, because stop calls it.
  virtual int stop_signal(const ActionContext&) { return SIGTERM; }

  /// Returns when check() succeeds, the process exits or the time is used up.
  ActionResult start(const ActionContext& context) override {
    ActionResult state =
        start_service(context, command(context), pid_file(context), options(context));
    if (state.code != OcfExitCode::success) {
      return state;
    }
    wait_until(time_left(context), [&] {
      state = ServiceAgent::monitor(context);
      return state.code != OcfExitCode::err_generic;
    });
    if (state.code == OcfExitCode::not_running) {
      const std::string output = service_output(context, options(context));
      return ActionResult::failed("the service exited during its start" +
                                  (output.empty() ? ". See the journal" : ": " + output));
    }
    const bool is_up = state.code == OcfExitCode::running_promoted ||
                       state.code == OcfExitCode::degraded ||
                       state.code == OcfExitCode::degraded_promoted;
    return is_up ? ActionResult::ok() : state;
  }

  ActionResult stop(const ActionContext& context) override {
    return stop_service(context, pid_file(context), stop_signal(context));
  }

  ActionResult monitor(const ActionContext& context) override {
    const auto process = find_service(context, pid_file(context));
    if (process && exits_.follow(context, *process)) {
      return check(context);
    }
    // No stop follows a probe that reports "not running", so the workers would keep running.
    if (context.is_probe() && !detail::marked_processes(detail::recorded_mark(context)).empty()) {
      return ActionResult::failed("the main process has exited, but its workers are running");
    }
    return ActionResult::not_running("the service is not running");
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
