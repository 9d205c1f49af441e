// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/process_table.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <system_error>

#include "core/agent/mainstay_agent_process.h"
#include "core/base/child_process.h"
#include "core/base/text.h"
#include "core/base/time.h"

namespace mainstay::executor::host {
namespace {

using agent::detail::leading_number;

/// The SDK throws if it cannot read /proc. The agent host must continue, without the result.
template <class Read>
auto or_nothing(const Read& read) -> decltype(read()) {
  try {
    return read();
  } catch (const std::system_error&) {
    return {};
  }
}

}  // namespace

std::optional<ProcessEntry> find_process(pid_t pid) {
  const auto status = or_nothing([pid] { return agent::detail::status_of(pid); });
  if (!status) {
    return std::nullopt;
  }
  return ProcessEntry{.id = {status->process.pid, status->process.start_time},
                      .parent = status->parent,
                      .is_zombie = status->is_zombie,
                      .group = status->group};
}

std::optional<ProcessEntry> find_process(const ProcessId& id) {
  const auto found = find_process(id.pid);
  return found && found->id == id ? found : std::nullopt;
}

std::vector<ProcessEntry> living_processes() {
  std::vector<ProcessEntry> living;
  for (const pid_t pid : or_nothing(agent::detail::all_pids)) {
    if (const auto found = find_process(pid); found && !found->is_zombie) {
      living.push_back(*found);
    }
  }
  return living;
}

std::vector<ProcessEntry> children_of(pid_t parent) {
  // Not every kernel has /proc/PID/task/TID/children.
  std::vector<ProcessEntry> children = living_processes();
  std::erase_if(children, [parent](const ProcessEntry& entry) { return entry.parent != parent; });
  return children;
}

std::vector<ProcessEntry> members_of(const std::string& cgroup) {
  std::vector<ProcessEntry> members;
  std::ifstream list(cgroup + "/cgroup.procs");
  for (pid_t pid = 0; list >> pid;) {
    if (const auto found = find_process(pid); found && !found->is_zombie) {
      members.push_back(*found);
    }
  }
  return members;
}

std::string cgroup_of(pid_t pid) {
  std::ifstream lines("/proc/" + std::to_string(pid) + "/cgroup");
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("0::")) {
      return line.substr(3);
    }
  }
  return {};
}

std::string name_of(pid_t pid) {
  std::string name;
  std::getline(std::ifstream("/proc/" + std::to_string(pid) + "/comm"), name);
  return name;
}

std::optional<ProcessId> process_of_pid_file(const std::string& path) {
  // The service's user controls the file, and could replace it with a FIFO or a link to a device.
  const UniqueFd file(
      ::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_NOCTTY | O_CLOEXEC));
  struct stat status {};
  std::array<char, 32> bytes{};
  if (!file || ::fstat(file.get(), &status) != 0 || !S_ISREG(status.st_mode) ||
      ::read(file.get(), bytes.data(), bytes.size() - 1) <= 0) {
    return std::nullopt;
  }
  const auto pid = leading_number<pid_t>(trimmed_start(bytes.data(), " \t"));
  const auto found = pid > 1 ? find_process(pid) : std::nullopt;
  return found && !found->is_zombie ? std::optional(found->id) : std::nullopt;
}

UniqueFd open_process(const ProcessId& id) {
  Result<UniqueFd> descriptor = watch_child(id.pid);
  // The check follows the opening, so the descriptor cannot refer to a later process.
  return descriptor && find_process(id) ? std::move(*descriptor) : UniqueFd();
}

void signal_process(const ProcessId& id, int signal) {
  if (const UniqueFd descriptor = open_process(id)) {
    ::syscall(SYS_pidfd_send_signal, descriptor.get(), signal, nullptr, 0);
  }
}

void await_exit(const ProcessId& process, std::chrono::steady_clock::time_point limit) {
  // Without a descriptor, poll() is a short pause.
  constexpr Duration kMaxWait{50};
  const UniqueFd descriptor = open_process(process);
  if (!descriptor && !find_process(process)) {
    return;
  }
  const auto left = std::chrono::ceil<Duration>(limit - std::chrono::steady_clock::now());
  pollfd exit{descriptor.get(), POLLIN, 0};
  ::poll(&exit, 1, static_cast<int>(std::clamp(left, Duration{0}, kMaxWait).count()));
}

}  // namespace mainstay::executor::host
