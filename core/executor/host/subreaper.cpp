// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/subreaper.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <optional>

#include "core/agent/mainstay_agent_process.h"
#include "core/base/bundle_loader.h"
#include "core/base/format.h"
#include "core/base/own_program.h"
#include "core/executor/host/confinement.h"
#include "core/executor/host/process_mark.h"
#include "core/executor/host/service_record.h"
#include "core/model/operation_codes.h"

namespace mainstay::executor::host {
namespace {

constexpr int kReportFd = 3;
/// One more than a record holds, so that the excess is noticed.
constexpr std::size_t kMaxOrphans = ServiceRecord::kMaxRoots + 1;

/// The agent host has exited.
constexpr int kHostExitSignal = SIGHUP;
/// Between SIGTERM and SIGKILL at the timeout.
constexpr Duration kScriptGrace{1'000};
/// The next action waits for the processes that take longer to exit.
constexpr Duration kKillLimit{400};

sigset_t awaited_signals() {
  sigset_t signals;
  ::sigemptyset(&signals);
  for (const int signal : {SIGCHLD, SIGTERM, kHostExitSignal}) {
    ::sigaddset(&signals, signal);
  }
  return signals;
}

/// The script's result, or else the signal that interrupts it. Also reaps the orphans that exit
/// meanwhile: a script that polls with `kill -0` would wait for them.
ProcessResult await_script(pid_t script, std::optional<Duration> limit = {}) {
  const sigset_t signals = awaited_signals();
  const auto end = std::chrono::steady_clock::now() + limit.value_or(Duration{0});
  while (true) {
    int status = 0;
    while (const pid_t exited = ::waitpid(-1, &status, WNOHANG)) {
      if (exited == script || exited < 0) {
        return result_of_wait(status);
      }
    }
    const auto left = std::max(end - std::chrono::steady_clock::now(), {});
    const auto seconds = std::chrono::floor<std::chrono::seconds>(left);
    const timespec wait{seconds.count(), std::chrono::nanoseconds(left - seconds).count()};
    const int signal = ::sigtimedwait(&signals, nullptr, limit ? &wait : nullptr);
    if (signal == SIGTERM || signal == kHostExitSignal || (signal < 0 && errno == EAGAIN)) {
      return {.signal = signal < 0 ? SIGTERM : signal, .timed_out = signal == SIGTERM};
    }
  }
}

void kill_descendants(rlim_t mark) {
  const auto limit = std::chrono::steady_clock::now() + kKillLimit;
  const auto is_child = [](const ProcessEntry& entry) { return entry.parent == ::getpid(); };
  for (auto left = kill_marked(mark, is_child);
       !left.empty() && std::chrono::steady_clock::now() < limit;
       left = kill_marked(mark, is_child)) {
    await_exit(left.front(), limit);
  }
}

/// Exits as a process does that the signal has terminated.
void die_of(int signal) {
  sigset_t all;
  ::sigfillset(&all);
  ::prctl(PR_SET_DUMPABLE, 0);
  std::signal(signal, SIG_DFL);
  std::raise(signal);
  ::sigprocmask(SIG_UNBLOCK, &all, nullptr);  // NOLINT(concurrency-mt-unsafe): one thread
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
  constexpr std::ptrdiff_t kOwnArguments = 3;
  if (std::ssize(arguments) <= kOwnArguments) {
    return model::kOcfErrArgs;
  }
  const auto mark = agent::detail::leading_number<rlim_t>(arguments[1]);
  const sigset_t signals = awaited_signals();
  ::sigprocmask(SIG_BLOCK, &signals, nullptr);  // NOLINT(concurrency-mt-unsafe): one thread
  ::prctl(PR_SET_NAME, "mainstay-reaper");
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  ::prctl(PR_SET_PDEATHSIG, kHostExitSignal);
  set_mark(0, mark);
  // If the agent host is still alive after the marking, the next one finds this process.
  if (std::to_string(::getppid()) != arguments[2]) {
    return model::kOcfErrGeneric;
  }
  if (!arguments.front().empty()) {
    (void)enter_cgroup(arguments.front());  // Without the cgroup, the orphans are still found.
  }
  const Result<pid_t> script = start_child(
      {.arguments = {arguments.begin() + kOwnArguments, arguments.end()}, .own_group = true});
  if (!script) {
    print_to(stderr, "ocf-exit-reason:{}\n", script.error().context);
    return model::kOcfErrInstalled;
  }
  const ProcessResult end = await_script(*script);
  if (end.timed_out) {
    ::kill(-*script, SIGTERM);
    await_script(*script, kScriptGrace);
  }
  if (end.signal != 0) {
    kill_descendants(mark);
    die_of(end.signal);
  }
  report_orphans();
  return end.exit_status;
}

void Subreaper::wrap(ProcessRequest& script, const std::string& cgroup) {
  if (Result<UniqueFd> report = file_in_memory({})) {
    report_ = std::move(*report);
    script.fds.push_back({report_.get(), kReportFd});
  }
  // No other process may kill the subreaper before it has killed its descendants.
  script.on_group = nullptr;
  script.grace = kScriptGrace + kKillLimit + Duration{200};
  // /proc/self/exe is valid even after a package upgrade has replaced the program's file.
  const std::string program = is_in_bundle() ? own_program().string() : "/proc/self/exe";
  script.arguments.insert(script.arguments.begin(), {program, std::string(kSubreaperMode), cgroup,
                                                     std::to_string(MarkedThread::current_mark()),
                                                     std::to_string(::getpid())});
}

std::vector<ProcessId> Subreaper::orphans() const {
  std::vector<ProcessId> found(kMaxOrphans);
  const ssize_t size = ::pread(report_.get(), found.data(), found.size() * sizeof(ProcessId), 0);
  found.resize(size > 0 ? static_cast<std::size_t>(size) / sizeof(ProcessId) : 0);
  return found;
}

}  // namespace mainstay::executor::host
