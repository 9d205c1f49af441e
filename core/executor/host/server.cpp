// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/server.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <condition_variable>
#include <csignal>
#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "core/base/log.h"
#include "core/base/log_outlet.h"

namespace mainstay::executor::host {

void send_frame(const UniqueFd& socket, const executor::Frame& frame) {
  const Result<std::string> bytes = executor::encode(frame);
  if (!bytes) {
    log(LogLevel::error, "agent_host_io_failed", bytes.error().context);
    return;
  }
  // A peer that is gone is noticed by the reading side.
  ssize_t sent = 0;
  do {
    sent = ::send(socket.get(), bytes->data(), bytes->size(), MSG_NOSIGNAL);
  } while (sent < 0 && errno == EINTR);
}

namespace {

/// The number of the first descriptor beyond three quarters of what the process may have.
int high_descriptor() {
  rlimit limit{};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  return static_cast<int>(limit.rlim_cur / 4 * 3);
}

/// The check for a leak is a system call, and a native monitor makes only a few. The remaining
/// quarter of the descriptors lasts for many more monitors than these.
constexpr unsigned kMonitorsPerCheck = 8;

/// The lowest free number is taken first: that one is in use when somebody leaks descriptors.
bool has_few_descriptors_left(int high) {
  return ::fcntl(high, F_GETFD) >= 0;
}

/// What has come, in the buffer; nothing when the peer has closed.
std::optional<std::string_view> receive(const UniqueFd& socket, std::vector<char>& buffer) {
  while (true) {
    const ssize_t count = ::recv(socket.get(), buffer.data(), buffer.size(), 0);
    if (count > 0) {
      return std::string_view(buffer.data(), static_cast<std::size_t>(count));
    }
    if (count == 0 || errno != EINTR) {
      return std::nullopt;
    }
  }
}

/// Every idle thread waits in recv and runs what it receives: an action costs one wake-up. There is
/// always one idle thread, up to the limit, so that new work and the peer's end are noticed.
///
/// The kernel wakes the thread that has waited longest, whose memory is least likely to be cached.
/// The threads that a burst has left are therefore parked. They do not exit, because a service
/// that one has started may have asked for a signal at the death of its parent.
class Workers {
 public:
  Workers(const UniqueFd& socket, ActionRunner& runner) : socket_(socket), runner_(runner) {}

  [[noreturn]] void work() {
    std::vector<char> buffer(executor::kMaxFrame + 1);
    while (const std::optional<std::string_view> bytes = receive(socket_, buffer)) {
      Result<executor::Frame> frame = executor::decode(*bytes);
      if (!frame) {
        log(LogLevel::error, "agent_host_io_failed", frame.error().context);
        break;
      }
      if (auto* run = std::get_if<executor::RunFrame>(&*frame)) {
        become_busy();
        const executor::Frame answer = perform(std::move(*run));
        // First: whoever asks again at once must not find everybody busy and get one thread more.
        const bool is_spare = become_idle();
        send_frame(socket_, answer);
        flush_log();
        park_if(is_spare);
      } else if (const auto* unwatch = std::get_if<executor::UnwatchFrame>(&*frame)) {
        become_busy();
        runner_.unwatch(unwatch->resource);
        park_if(become_idle());
      } else if (const auto* cancel = std::get_if<executor::CancelFrame>(&*frame)) {
        note_cancelled(cancel->id);
      }
    }
    leave();
  }

 private:
  void become_busy() {
    const std::lock_guard lock(mutex_);
    if (--idle_ > 0) {
      return;
    }
    if (parked_ > 0) {
      --parked_;
      ++idle_;
      ++recalled_;
      recall_.notify_one();
    } else if (threads_ < kMaxWorkers) {
      ++threads_;
      ++idle_;
      std::thread([this] { work(); }).detach();
    }
  }

  /// Returns whether enough other threads are idle, so that this one must be parked.
  bool become_idle() {
    const std::lock_guard lock(mutex_);
    const bool is_spare = idle_ >= kMaxIdle;
    ++(is_spare ? parked_ : idle_);
    return is_spare;
  }

  void park_if(bool is_spare) {
    if (is_spare) {
      std::unique_lock lock(mutex_);
      recall_.wait(lock, [this] { return recalled_ > 0; });
      --recalled_;
    }
  }

  /// Another thread may not have begun the action yet, or may have ended it. IDs are never reused,
  /// so it is enough to keep the latest ones.
  void note_cancelled(std::uint64_t id) {
    const std::lock_guard lock(mutex_);
    cancelled_.insert(id);
    if (cancelled_.size() > kMaxWorkers) {
      cancelled_.erase(cancelled_.begin());
    }
  }

  executor::EndedFrame perform(executor::RunFrame&& frame) {
    int current = 0;
    const auto on_group = [this, &current, id = frame.id](int group) {
      {
        const std::lock_guard lock(mutex_);
        groups_.erase(current);
        current = group;
        if (group != 0) {
          groups_.insert(group);
        }
      }
      if (group != 0) {
        send_frame(socket_, executor::SpawnedFrame{id, group});
      }
    };
    const ActionLink link{
        .on_group = std::ref(on_group),
        .report =
            [this, id = frame.id](model::AgentReport::Kind kind, std::vector<std::string> lines) {
              send_frame(socket_, executor::ReportFrame{id, kind, std::move(lines)});
            },
        .is_cancelled =
            [this, id = frame.id] {
              const std::lock_guard lock(mutex_);
              return cancelled_.contains(id);
            }};
    const bool is_due = frame.interval == Duration{0} || ++monitors_ % kMonitorsPerCheck == 0;
    executor::EndedFrame answer = runner_.run(std::move(frame), link);
    answer.exhausted = is_due && has_few_descriptors_left(high_descriptor_);
    return answer;
  }

  /// Other threads may be anywhere: the lock is kept so that no new group escapes.
  [[noreturn]] void leave() {
    mutex_.lock();
    for (const int group : groups_) {
      ::kill(-group, SIGKILL);
    }
    flush_log();
    ::_exit(0);
  }

  static constexpr std::size_t kMaxIdle = 3;

  const UniqueFd& socket_;
  ActionRunner& runner_;
  const int high_descriptor_ = high_descriptor();
  std::atomic<unsigned> monitors_ = 0;
  std::mutex mutex_;
  std::size_t idle_ = 1;
  std::size_t parked_ = 0;
  std::size_t recalled_ = 0;  ///< counted as idle, but still parked
  std::condition_variable recall_;
  std::size_t threads_ = 1;
  std::set<int> groups_;
  std::set<std::uint64_t> cancelled_;
};

}  // namespace

void serve(const UniqueFd& socket, ActionRunner& runner) {
  send_frame(socket, executor::ReadyFrame{});
  Workers workers(socket, runner);
  workers.work();
}

void refuse(const UniqueFd& socket, const std::string& reason) {
  send_frame(socket, executor::ReadyFrame{.failure = reason.substr(0, executor::kMaxReason)});
}

}  // namespace mainstay::executor::host
