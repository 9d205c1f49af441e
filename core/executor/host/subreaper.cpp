// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/subreaper.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>

#include "core/base/bundle_loader.h"
#include "core/base/format.h"
#include "core/base/own_program.h"
#include "core/executor/host/confinement.h"
#include "core/executor/host/service_record.h"
#include "core/model/operation_codes.h"

namespace mainstay::executor::host {
namespace {

constexpr int kReportFd = 3;
/// One more than a record holds, so that the excess is noticed.
constexpr std::size_t kMaxOrphans = ServiceRecord::kMaxRoots + 1;

/// Also reaps the orphans that exit meanwhile: a script that polls with `kill -0` would wait for
/// them.
int await_script(pid_t script) {
  int status = 0;
  while (true) {
    const pid_t exited = ::wait(&status);
    if (exited == script || (exited < 0 && errno != EINTR)) {
      return status;
    }
  }
}

void report_orphans() {
  siginfo_t ignored{};
  if (::waitid(P_ALL, 0, &ignored, WEXITED | WNOHANG | WNOWAIT) != 0) {
    return;  // There is no child, so /proc need not be searched.
  }
  std::vector<ProcessId> orphans;
  for (const ProcessEntry& child : children_of(::getpid())) {
    if (orphans.size() < kMaxOrphans) {
      orphans.push_back(child.id);
    }
  }
  (void)!::write(kReportFd, orphans.data(), orphans.size() * sizeof(ProcessId));
}

}  // namespace

int run_subreaper(const std::vector<std::string>& arguments) {
  if (arguments.size() < 2) {
    return model::kOcfErrArgs;
  }
  ::prctl(PR_SET_NAME, "mainstay-reaper");
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  if (!arguments.front().empty()) {
    (void)enter_cgroup(arguments.front());  // Without the cgroup, the orphans are still found.
  }
  // These signals are sent to the process group and are meant for the script.
  for (const int signal : {SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGUSR1, SIGUSR2}) {
    std::signal(signal, SIG_IGN);
  }
  const Result<pid_t> script = start_child({.arguments = {arguments.begin() + 1, arguments.end()}});
  if (!script) {
    print_to(stderr, "ocf-exit-reason:{}\n", script.error().context);
    return model::kOcfErrInstalled;
  }
  const ProcessResult end = result_of_wait(await_script(*script));
  report_orphans();
  if (end.signal != 0) {
    ::prctl(PR_SET_DUMPABLE, 0);
    std::signal(end.signal, SIG_DFL);
    std::raise(end.signal);
  }
  return end.exit_status;
}

void Subreaper::wrap(ProcessRequest& script, const std::string& cgroup) {
  Result<UniqueFd> report = file_in_memory({});
  if (!report) {
    return;
  }
  report_ = std::move(*report);
  script.fds.push_back({report_.get(), kReportFd});
  // /proc/self/exe is valid even after a package upgrade has replaced the program's file.
  const std::string program = is_in_bundle() ? own_program().string() : "/proc/self/exe";
  script.arguments.insert(script.arguments.begin(), {program, std::string(kSubreaperMode), cgroup});
}

std::vector<ProcessId> Subreaper::orphans() const {
  std::vector<ProcessId> found(kMaxOrphans);
  const ssize_t size = ::pread(report_.get(), found.data(), found.size() * sizeof(ProcessId), 0);
  found.resize(size > 0 ? static_cast<std::size_t>(size) / sizeof(ProcessId) : 0);
  return found;
}

}  // namespace mainstay::executor::host
