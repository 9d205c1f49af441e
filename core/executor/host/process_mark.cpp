// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/process_mark.h"

#include <pthread.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <map>
#include <mutex>
#include <random>
#include <set>
#include <utility>

#include "core/agent/mainstay_agent_process.h"

namespace mainstay::executor::host {
namespace {

// NOLINTNEXTLINE(*-avoid-non-const-global-variables): fork handlers take no argument
thread_local const MarkedThread* marked_thread = nullptr;

using ProcessTable = std::map<pid_t, ProcessEntry>;

/// Adds the descendants and the group members of the selected processes. A group is foreign if its
/// leader is alive and not selected, as is the group of an agent host.
void add_relatives(const ProcessTable& table, std::set<pid_t>& selected) {
  for (std::size_t before = 0; before != selected.size();) {
    before = selected.size();
    std::set<pid_t> groups;
    for (const pid_t pid : selected) {
      const pid_t group = table.at(pid).group;
      if (group > 1 && (selected.contains(group) || !table.contains(group))) {
        groups.insert(group);
      }
    }
    for (const auto& [pid, entry] : table) {
      if (pid != ::getpid() && (selected.contains(entry.parent) || groups.contains(entry.group))) {
        selected.insert(pid);
      }
    }
  }
}

}  // namespace

rlim_t new_mark() {
  constexpr rlim_t kLeast = rlim_t{1} << 32U;
  thread_local std::mt19937_64 generator = [] {
    std::random_device device;
    std::seed_seq seed{device(), device(), device(), device()};
    return std::mt19937_64(seed);
  }();
  return kLeast + (generator() >> 2U);
}

void set_mark(pid_t pid, rlim_t mark) {
  if (rlimit locks{}; mark != 0 && ::prlimit(pid, RLIMIT_LOCKS, nullptr, &locks) == 0) {
    locks.rlim_cur = mark;
    ::prlimit(pid, RLIMIT_LOCKS, &locks, nullptr);
  }
}

MarkedThread::MarkedThread(rlim_t mark, std::function<void()> before_fork)
    : mark_(mark), before_fork_(std::move(before_fork)) {
  static std::once_flag once;
  std::call_once(once, [] {
    ::pthread_atfork(
        [] {
          if (marked_thread != nullptr) {
            marked_thread->before_fork_();
          }
        },
        nullptr,
        [] {
          set_mark(0, current_mark());
          marked_thread = nullptr;
        });
  });
  marked_thread = this;
}

MarkedThread::~MarkedThread() {
  marked_thread = nullptr;
}

rlim_t MarkedThread::current_mark() {
  return marked_thread != nullptr ? marked_thread->mark_ : 0;
}

std::vector<ProcessId> kill_marked(rlim_t mark, const ProcessFilter& filter) {
  ProcessTable table;
  std::set<pid_t> selected;
  for (const ProcessEntry& entry : living_processes()) {
    const pid_t pid = entry.id.pid;
    table.emplace(pid, entry);
    if (pid != ::getpid() &&
        ((filter && filter(entry)) || (mark != 0 && agent::detail::has_mark(pid, mark)))) {
      selected.insert(pid);
    }
  }
  add_relatives(table, selected);
  std::vector<ProcessId> found;
  for (const pid_t pid : selected) {
    // After the death of its parent, only the mark identifies a process that does not exit.
    set_mark(pid, mark);
    found.push_back(table.at(pid).id);
  }
  // The oldest go first, so that no script continues after the death of a command that it awaits.
  std::ranges::stable_sort(found, {}, &ProcessId::started);
  for (const ProcessId& process : found) {
    signal_process(process, SIGKILL);
  }
  return found;
}

}  // namespace mainstay::executor::host
