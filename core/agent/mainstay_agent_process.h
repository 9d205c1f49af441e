// SPDX-License-Identifier: Apache-2.0
// Identifies, ends and watches a process. Agents include <mainstay/agent_tools.h>.
#pragma once

#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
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
#include <string_view>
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
  pid_t parent = 0;
  pid_t group = 0;
  bool is_zombie = false;
};

/// Returns 0 if the text does not begin with a number.
template <class Number>
Number leading_number(std::string_view text) {
  Number value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

/// Parses /proc/PID/stat. Returns nothing if the text is malformed.
inline std::optional<ProcessStatus> parse_status(std::string_view text) {
  // The second field is the name in parentheses, which may contain any character.
  const std::size_t name_end = text.rfind(") ");
  if (name_end == std::string_view::npos) {
    return std::nullopt;
  }
  std::string_view rest = text.substr(name_end + 2);
  std::array<std::string_view, 23> fields;  // numbered as in proc(5)
  for (std::size_t number = 3; number < fields.size(); ++number) {
    fields.at(number) = rest.substr(0, rest.find(' '));
    rest.remove_prefix(std::min(fields.at(number).size() + 1, rest.size()));
  }
  if (fields[22].empty()) {
    return std::nullopt;
  }
  return ProcessStatus{
      .process = {leading_number<pid_t>(text), leading_number<std::uint64_t>(fields[22])},
      .parent = leading_number<pid_t>(fields[4]),
      .group = leading_number<pid_t>(fields[5]),
      // A process whose main thread has exited has the state Z while its other threads still run.
      .is_zombie = fields[3] == "X" || (fields[3] == "Z" && leading_number<int>(fields[20]) <= 1)};
}

inline std::optional<ProcessStatus> status_of(pid_t pid) {
  return parse_status(read_small_file("/proc/" + std::to_string(pid) + "/stat").value_or(""));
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

inline std::vector<pid_t> all_pids() {
  std::vector<pid_t> pids;
  for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
    const auto pid = leading_number<pid_t>(entry.path().filename().string());
    if (pid > 0) {
      pids.push_back(pid);
    }
  }
  return pids;
}

/// The other members of the process group that a running process leads.
inline std::vector<Process> workers_of(const Process& leader) {
  std::vector<Process> workers;
  for (const pid_t pid : all_pids()) {
    if (pid != leader.pid && ::getpgid(pid) == leader.pid) {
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

namespace detail {

inline bool has_mark(pid_t pid, rlim_t mark) {
  // prlimit() would require CAP_SYS_RESOURCE for the process of another user.
  const Descriptor file(
      ::open(("/proc/" + std::to_string(pid) + "/limits").c_str(), O_RDONLY | O_CLOEXEC));
  std::string limits(4096, '\0');
  constexpr std::string_view kName = "Max file locks";
  const std::size_t line = file && ::read(file.get(), limits.data(), limits.size()) > 0
                               ? limits.find(kName)
                               : std::string::npos;
  return line != std::string::npos &&
         std::strtoull(&limits[line + kName.size()], nullptr, 10) == mark;
}

/// The running processes that descend from a program that was launched with this mark.
///
/// The mark is a random value in the soft limit RLIMIT_LOCKS, which Linux does not enforce. Every
/// descendant inherits it, even in a new session. A process group ID is not sufficient, because it
/// can be reused after its leader has exited, and servers overwrite their environment.
inline std::vector<Process> marked_processes(rlim_t mark) {
  std::vector<Process> marked;
  for (const pid_t pid : mark == 0 ? std::vector<pid_t>() : all_pids()) {
    // The second check excludes a reuse of the PID after the first.
    if (const auto process = has_mark(pid, mark) ? find_process(pid) : std::nullopt;
        process && has_mark(pid, mark)) {
      marked.push_back(*process);
    }
  }
  return marked;
}

}  // namespace detail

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

/// Sends `signal`, and SIGKILL after half of the limit. If the process leads a process group, the
/// members that outlive it receive SIGKILL. Returns false if a process still runs at the limit.
inline bool end_process(const Process& process, std::chrono::milliseconds limit,
                        int signal = SIGTERM) {
  const detail::Deadline deadline(limit);
  std::vector<Process> all = detail::workers_of(process);
  send_signal(process, signal);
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

  /// A watch may outlive the agent object that has begun it.
  /// All objects of a resource therefore share one state.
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
