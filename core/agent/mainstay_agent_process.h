// SPDX-License-Identifier: Apache-2.0
// Identifies, ends and watches a process. Agents include <mainstay/agent_tools.h>.
#pragma once

#include <sys/epoll.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_descriptor.h"

namespace mainstay::agent {

/// A process, identified by its PID and its start time. The kernel reuses PIDs, but a later process
/// with the same PID has another start time and is never signalled.
struct Process {
  pid_t pid = 0;
  std::uint64_t start_time = 0;  ///< clock ticks since boot
  bool operator==(const Process&) const = default;
};

namespace detail {

struct ProcessStatus {
  Process process;
  pid_t group = 0;
};

inline std::optional<ProcessStatus> status_of(pid_t pid) {
  const auto text = read_small_file("/proc/" + std::to_string(pid) + "/stat");
  if (!text || text->empty()) {
    return std::nullopt;
  }
  // The second field is the name in parentheses, which may contain any character.
  std::istringstream fields(text->substr(text->rfind(')') + 1));
  ProcessStatus status{.process = {.pid = pid}};
  std::string skipped;
  fields >> skipped >> skipped >> status.group;
  for (int field = 6; field < 22; ++field) {
    fields >> skipped;
  }
  fields >> status.process.start_time;
  return status;
}

/// Returns a pidfd, or no descriptor if the process no longer exists.
inline Descriptor open_process(const Process& process) {
  Descriptor pidfd(static_cast<int>(::syscall(SYS_pidfd_open, process.pid, 0)));
  // EINVAL and ENOENT mean that the PID now belongs to a thread.
  if (!pidfd && errno != ESRCH && errno != EINVAL && errno != ENOENT) {
    throw_errno("cannot open process " + std::to_string(process.pid));
  }
  // The comparison must follow the opening, because the PID could be reused between the two.
  const auto status = status_of(process.pid);
  return status && status->process == process ? std::move(pidfd) : Descriptor();
}

/// The other members of the process group that a running process leads.
inline std::vector<Process> workers_of(const Process& leader) {
  std::vector<Process> workers;
  for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
    const auto pid = static_cast<pid_t>(std::strtol(entry.path().filename().c_str(), nullptr, 10));
    if (pid > 0 && pid != leader.pid && ::getpgid(pid) == leader.pid) {
      if (const auto status = status_of(pid); status && status->group == leader.pid) {
        workers.push_back(status->process);
      }
    }
  }
  // The group ID is certain to be the leader's only while the leader exists.
  return open_process(leader) ? workers : std::vector<Process>();
}

/// The start time in seconds since the epoch.
inline std::time_t started_at(const Process& process) {
  timespec uptime{};
  ::clock_gettime(CLOCK_BOOTTIME, &uptime);
  const auto since_boot = static_cast<std::time_t>(process.start_time) / ::sysconf(_SC_CLK_TCK);
  return std::time(nullptr) - uptime.tv_sec + since_boot;
}

}  // namespace detail

/// Returns true as soon as the process has exited. A zombie has exited.
inline bool wait_for_exit(const Process& process, std::chrono::milliseconds limit) {
  const detail::Descriptor pidfd = detail::open_process(process);
  return !pidfd || detail::Deadline(limit).wait(pidfd);
}

inline bool is_running(const Process& process) {
  return !wait_for_exit(process, {});
}

/// The running process that has this PID now.
inline std::optional<Process> find_process(pid_t pid) {
  const auto status = detail::status_of(pid);
  return status && is_running(status->process) ? std::optional(status->process) : std::nullopt;
}

/// The running process that a PID file names. The file is stale, and is ignored, if the process
/// started after the file was written. A file that root does not own can name only a process of its
/// owner, so that a service cannot make the agent signal the processes of other users.
inline std::optional<Process> read_pid_file(const std::string& path) {
  constexpr std::time_t kRounding = 2;
  const std::string text = detail::read_small_file(path).value_or("");
  pid_t pid = 0;
  std::istringstream(text) >> pid;
  const auto process = pid > 1 ? find_process(pid) : std::nullopt;
  struct stat file {};
  if (!process || ::lstat(path.c_str(), &file) != 0 ||
      detail::started_at(*process) > file.st_mtime + kRounding) {
    return std::nullopt;
  }
  const std::string status =
      detail::read_small_file("/proc/" + std::to_string(pid) + "/status").value_or("");
  const bool is_owner =
      status.find("\nUid:\t" + std::to_string(file.st_uid) + "\t") != std::string::npos;
  return file.st_uid == 0 || is_owner ? process : std::nullopt;
}

/// Does nothing if the process has exited.
inline void send_signal(const Process& process, int signal) {
  const detail::Descriptor pidfd = detail::open_process(process);
  if (pidfd && ::syscall(SYS_pidfd_send_signal, pidfd.get(), signal, nullptr, 0) != 0 &&
      errno != ESRCH) {
    detail::throw_errno("cannot signal process " + std::to_string(process.pid));
  }
}

/// Sends SIGTERM, and SIGKILL after half of the limit. If the process leads a process group, the
/// members that outlive it receive SIGKILL. Returns false if a process still runs at the limit.
inline bool end_process(const Process& process, std::chrono::milliseconds limit) {
  const detail::Deadline deadline(limit);
  std::vector<Process> all = detail::workers_of(process);
  send_signal(process, SIGTERM);
  if (!wait_for_exit(process, limit / 2)) {
    const std::vector<Process> newer = detail::workers_of(process);
    all.insert(all.end(), newer.begin(), newer.end());
    all.insert(all.begin(), process);
  }
  for (const Process& each : all) {
    send_signal(each, SIGKILL);
  }
  return std::all_of(all.begin(), all.end(),
                     [&](const Process& each) { return wait_for_exit(each, deadline.left()); });
}

/// Reports the exit of a process as a hint. Make it a member of the agent. Return begin() from
/// watch(), and call follow() in every monitor that finds the process, which may be a new one.
class ProcessWatch {
 public:
  WatchStart begin(const ActionContext& context, const Watcher& watcher) {
    const int events = state(context).events.get();
    auto watch = std::make_unique<Listener>();
    watch->state = state_;
    watch->listening = watcher.listen(events, [watcher, events] {
      epoll_event exited{};
      if (::epoll_wait(events, &exited, 1, 0) > 0) {
        watcher.changed();
      }
    });
    if (!*watch->listening) {
      return {.failure = "the agent host cannot watch another file descriptor"};
    }
    return {.watch = std::move(watch)};
  }

  /// Returns false if the process no longer exists.
  bool follow(const ActionContext& context, const Process& process) {
    auto& [events, pidfd] = state(context);
    if (pidfd) {
      ::epoll_ctl(events.get(), EPOLL_CTL_DEL, pidfd.get(), nullptr);
    }
    pidfd = detail::open_process(process);
    // The pidfd of an exited process stays readable, but one hint is enough.
    epoll_event once{.events = EPOLLIN | EPOLLONESHOT, .data = {}};
    if (pidfd && ::epoll_ctl(events.get(), EPOLL_CTL_ADD, pidfd.get(), &once) != 0) {
      detail::throw_errno("cannot watch process " + std::to_string(process.pid));
    }
    return static_cast<bool>(pidfd);
  }

 private:
  /// The watching thread uses only the epoll descriptor, so follow() requires no lock.
  struct State {
    detail::Descriptor events{::epoll_create1(EPOLL_CLOEXEC)};
    detail::Descriptor pidfd;
  };

  struct Listener final : Watch {
    std::shared_ptr<State> state;  // Declared first, so that it outlives the registration.
    std::unique_ptr<Listening> listening;
  };

  /// After a monitor reports "not running", the agent host of 0.2.0 replaces the agent object but
  /// keeps the watch. All objects of a resource therefore share one state.
  State& state(const ActionContext& context) {
    static std::mutex mutex;
    static std::map<std::string, std::weak_ptr<State>> by_resource;
    if (!state_) {
      const std::lock_guard lock(mutex);
      std::erase_if(by_resource, [](const auto& entry) { return entry.second.expired(); });
      std::weak_ptr<State>& known = by_resource[std::string(context.resource_id())];
      std::shared_ptr<State> found = known.lock();
      if (!found) {
        found = std::make_shared<State>();
      }
      if (!found->events) {
        detail::throw_errno("cannot create an epoll descriptor");
      }
      known = state_ = std::move(found);
    }
    return *state_;
  }

  std::shared_ptr<State> state_;
};

}  // namespace mainstay::agent
