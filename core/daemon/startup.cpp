// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/startup.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "core/base/log.h"
#include "core/base/log_outlet.h"
#include "core/base/memory.h"
#include "core/base/secrets.h"
#include "core/base/write_file.h"
#include "core/executor/host_cgroup.h"

namespace mainstay::daemon {
namespace {

/// Held as long as the process lives: a second daemon on this host is refused.
Result<UniqueFd> lock_host(const std::string& run_dir) {
  const std::string path = run_dir + "/mainstayd.lock";
  UniqueFd fd(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!fd) {
    return fail_errno("cannot open " + path);
  }
  if (::flock(fd.get(), LOCK_EX | LOCK_NB) != 0) {
    return errno == EWOULDBLOCK
               ? fail(Errc::conflict,
                      "another mainstayd is running on this node (it holds the lock " + path +
                          "). See 'systemctl status mainstayd mainstay-remoted'")
               : fail_errno("cannot lock " + path);
  }
  return fd;
}

Status require_directory(const std::string& path, const std::string& what) {
  std::error_code ignored;
  if (!std::filesystem::is_directory(path, ignored)) {
    return fail(Errc::not_found,
                what + " " + path +
                    " does not exist. Reinstall mainstay, or set the correct path in " +
                    kConfigFile);
  }
  return Done{};
}

}  // namespace

Status make_directory(const std::string& path, mode_t mode) {
  std::error_code error;
  std::filesystem::create_directories(path, error);
  if (error) {
    return Error{error, "cannot create " + path + ": " + error.message()};
  }
  // A read-only store is treated like a full one: the daemon runs and reports each failed write.
  if (::chmod(path.c_str(), mode) != 0 && errno != EROFS) {
    return fail_errno("cannot set the permissions of " + path);
  }
  return Done{};
}

Result<UniqueFd> claim_host(const Options& options) {
  for (const auto& [path, what] : {std::pair{options.agent_dir, "plugin directory"},
                                   std::pair{options.libexec_dir, "program directory"}}) {
    if (auto there = require_directory(path, what); !there) {
      return there.error();
    }
  }
  const Status made = make_directory(options.run_dir, 0755);
  return made ? lock_host(options.run_dir) : made.error();
}

void prepare_process(const Options& options) {
  // None of these may end a daemon whose resources would then run unwatched. The daemon listens to
  // SIGHUP once its loop runs; Pacemaker's daemons take the last two for tracing.
  for (const int harmless : {SIGHUP, SIGPIPE, SIGUSR1, SIGUSR2}) {
    std::signal(harmless, SIG_IGN);
  }
  set_log_level(options.log_level);
  if (options.log_level != LogLevel::debug) {
    leave_no_core();
  }
  log_without_waiting();
  keep_freed_memory();
  // What agents call asks this daemon.
  // NOLINTNEXTLINE(concurrency-mt-unsafe)
  ::setenv("MAINSTAY_SOCKET", options.socket_path().c_str(), 1);
}

executor::AgentExecutorOptions executor_options(const Options& options) {
  return {.host_program = options.libexec_dir + "/mainstay-agent-host",
          .plugin_directory = options.agent_dir,
          .cgroup = executor::delegated_cgroup(),
          .started_directory = options.run_dir + "/started",
          .processes_directory = options.run_dir + "/processes",
          .actions_directory = options.run_dir + "/actions"};
}

void save_restart_record(const std::string& path, const std::string& record) {
  if (const Status written = write_file(path, record, 0600); !written) {
    ::unlink(path.c_str());  // An outdated record would be believed.
    log(LogLevel::warning, "restart_record_failed",
        "cannot save transient node attributes; they may be lost if mainstayd restarts",
        {{"reason", written.error().context}});
  }
}

}  // namespace mainstay::daemon
