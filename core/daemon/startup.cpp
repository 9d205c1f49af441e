// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/startup.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "core/base/files.h"
#include "core/base/log.h"
#include "core/base/log_outlet.h"
#include "core/base/memory.h"
#include "core/base/secrets.h"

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

Result<UniqueFd> claim_host(const Options& options) {
  for (const auto& [path, what] : {std::pair{options.agent_dir, "plugin directory"},
                                   std::pair{options.libexec_dir, "program directory"}}) {
    if (auto there = require_directory(path, what); !there) {
      return there.error();
    }
  }
  const Status made = system_files().make_directory(options.run_dir, 0755);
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
  // The tools that agents call connect to this daemon.
  // NOLINTNEXTLINE(concurrency-mt-unsafe)
  ::setenv("MAINSTAY_SOCKET", options.socket_path().c_str(), 1);
}

}  // namespace mainstay::daemon
