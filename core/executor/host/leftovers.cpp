// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/leftovers.h"

#include <algorithm>
#include <csignal>
#include <set>

namespace mainstay::executor::host {
namespace {

constexpr Duration kTermGrace{2'000};

}  // namespace

std::vector<ProcessEntry> members_of(const ServiceRecord& record) {
  std::vector<ProcessEntry> all;
  for (const std::string& cgroup : record.cgroups) {
    const std::vector<ProcessEntry> members = members_of(cgroup);
    all.insert(all.end(), members.begin(), members.end());
  }
  return all;
}

Termination terminate_leftovers(const ServiceRecord& record, const ProcessId& dead_root,
                                std::chrono::steady_clock::time_point deadline) {
  const auto begin = std::chrono::steady_clock::now();
  const auto kill_at = std::min(begin + kTermGrace, begin + (deadline - begin) / 2);
  std::set<ProcessId> signalled;
  bool has_killed = false;
  // Each round lists the leftovers again, because they can fork.
  while (true) {
    const std::vector<ProcessId> left = leftovers_among(members_of(record), record, dead_root);
    const auto now = std::chrono::steady_clock::now();
    if (left.empty() || (has_killed && now >= deadline)) {
      return {signalled.size(), left};
    }
    has_killed = now >= kill_at;
    for (const ProcessId& process : left) {
      if (signalled.insert(process).second || has_killed) {
        signal_process(process, has_killed ? SIGKILL : SIGTERM);
      }
    }
    await_exit(left.back(), has_killed ? deadline + Duration{100} : kill_at);
  }
}

}  // namespace mainstay::executor::host
