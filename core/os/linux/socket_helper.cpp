// SPDX-License-Identifier: Apache-2.0
#include "core/os/linux/socket_helper.h"

#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <optional>
#include <utility>

#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/os/linux/host_cgroup.h"
#include "core/os/linux/spawn.h"

namespace mainstay::os {
namespace {

using Descriptor = boost::asio::posix::stream_descriptor;

constexpr std::size_t kStreamBuffer = 65'536;
/// A helper that sends without end must not keep the loop from its other work.
constexpr int kReadsPerTurn = 32;
/// More than a socket's buffer holds.
constexpr int kReadsAfterExit = 10'000;
/// A killed process that takes longer to exit has a thread that is stuck in the kernel.
constexpr Duration kExitLimit{2'000};

/// The handlers in the loop keep it alive, so that a stuck process is reaped if it ever exits.
class HelperState : public std::enable_shared_from_this<HelperState> {
 public:
  HelperState(boost::asio::io_context& io, Child child, UniqueFd socket, std::size_t buffer_size,
              std::unique_ptr<HostCgroup> cgroup, Helper::Listener listener)
      : pid_(child.pid),
        cgroup_(std::move(cgroup)),
        socket_(io, socket.release()),
        exit_(io, child.pidfd.release()),
        listener_(std::move(listener)),
        buffer_(buffer_size) {}

  void start() {
    await_data();
    exit_.async_wait(Descriptor::wait_read, [self = shared_from_this()](const auto& error) {
      if (!error) {
        self->on_exit();
      }
    });
  }

  std::size_t send(std::string_view bytes) {
    ssize_t sent = 0;
    do {
      sent =
          ::send(socket_.native_handle(), bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    } while (sent < 0 && errno == EINTR);
    is_broken_ = sent < 0 && errno == EPIPE;
    return sent < 0 ? 0 : static_cast<std::size_t>(sent);
  }

  void when_writable(std::function<void()> callback) {
    if (!is_broken_) {  // A broken socket is always writable.
      socket_.async_wait(Descriptor::wait_write, while_open(std::move(callback)));
    }
  }

  void kill() {
    if (!is_open_ || std::exchange(is_killed_, true)) {
      return;
    }
    ::kill(pid_, SIGKILL);
    exit_limit_.emplace(exit_.get_executor(), kExitLimit).async_wait(while_open([this] {
      if (!has_exited(Duration{0})) {
        close();
        listener_.on_exit({});
      }
    }));
  }

  /// Waits briefly, so that the next helper does not overlap with this one.
  void abandon() {
    if (is_open_) {
      ::kill(pid_, SIGKILL);
      const bool is_dead = has_exited(kExitLimit);
      close();
      if (is_dead) {
        collect();
      }
    }
  }

  int pid() const { return pid_; }

 private:
  std::function<void(const boost::system::error_code&)> while_open(std::function<void()> callback) {
    return [self = shared_from_this(), callback = std::move(callback)](const auto& error) {
      if (!error && self->is_open_) {
        callback();
      }
    };
  }

  void await_data() {
    socket_.async_wait(Descriptor::wait_read, while_open([this] {
                         if (read(kReadsPerTurn)) {
                           await_data();
                         }
                       }));
  }

  /// Returns false if no more data can come.
  bool read(int max_reads) {
    for (int i = 0; i < max_reads && is_open_; ++i) {
      const ssize_t count =
          ::recv(socket_.native_handle(), buffer_.data(), buffer_.size(), MSG_DONTWAIT);
      if (count > 0) {
        listener_.on_data({buffer_.data(), static_cast<std::size_t>(count)});
      } else if (count < 0 && errno == EAGAIN) {
        return true;
      } else if (count == 0 || (errno != EINTR && errno != ECONNRESET)) {
        kill();  // This does not change the status of a process that is exiting.
        return false;
      }
    }
    return is_open_;
  }

  void on_exit() {
    read(kReadsAfterExit);
    const bool was_open = is_open_;
    close();
    const std::optional<int> status = collect();
    if (was_open && status) {
      listener_.on_exit(result_of_wait(*status));
    }
  }

  bool has_exited(Duration limit) {
    pollfd exited{exit_.native_handle(), POLLIN, 0};
    return ::poll(&exited, 1, static_cast<int>(limit.count())) > 0;
  }

  /// Never throws, because a destructor calls it.
  void close() {
    if (std::exchange(is_open_, false)) {
      ::kill(-pid_, SIGKILL);
      cgroup_.reset();
      exit_limit_.reset();
      boost::system::error_code ignored;
      static_cast<void>(socket_.close(ignored));
    }
  }

  std::optional<int> collect() {
    if (!exit_.is_open()) {
      return std::nullopt;
    }
    boost::system::error_code ignored;
    static_cast<void>(exit_.close(ignored));
    return wait_for_child(pid_);
  }

  pid_t pid_;
  std::unique_ptr<HostCgroup> cgroup_;
  Descriptor socket_;
  Descriptor exit_;
  std::optional<boost::asio::steady_timer> exit_limit_;
  Helper::Listener listener_;
  std::vector<char> buffer_;
  bool is_open_ = true;
  bool is_killed_ = false;
  bool is_broken_ = false;
};

class SocketHelper final : public Helper {
 public:
  explicit SocketHelper(std::shared_ptr<HelperState> state) : state_(std::move(state)) {
    state_->start();
  }
  SocketHelper(const SocketHelper&) = delete;
  SocketHelper& operator=(const SocketHelper&) = delete;
  ~SocketHelper() override { state_->abandon(); }

  std::size_t send(std::string_view bytes) override { return state_->send(bytes); }
  void when_writable(std::function<void()> callback) override {
    state_->when_writable(std::move(callback));
  }
  void kill() override { state_->kill(); }
  int pid() const override { return state_->pid(); }

 private:
  std::shared_ptr<HelperState> state_;
};

}  // namespace

Result<std::unique_ptr<Helper>> start_socket_helper(boost::asio::io_context& io,
                                                    HelperRequest request,
                                                    Helper::Listener listener) {
  const bool has_packets = request.max_packet > 0;
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, (has_packets ? SOCK_SEQPACKET : SOCK_STREAM) | SOCK_CLOEXEC, 0,
                   ends.data()) != 0) {
    return fail_errno("cannot create a socket pair for " + request.arguments.front());
  }
  UniqueFd ours(ends[0]);
  const UniqueFd theirs(ends[1]);
  auto cgroup = std::make_unique<HostCgroup>(request.cgroup_parent, request.cgroup_name);
  if (!cgroup->path().empty()) {
    request.arguments.insert(request.arguments.end(), {"--cgroup", cgroup->path()});
  }
  Result<Child> child = spawn(request.arguments, {{theirs.get(), kHelperSocket}});
  if (!child) {
    return child.error();
  }
  return std::unique_ptr<Helper>(std::make_unique<SocketHelper>(std::make_shared<HelperState>(
      io, std::move(*child), std::move(ours), has_packets ? request.max_packet : kStreamBuffer,
      std::move(cgroup), std::move(listener))));
}

}  // namespace mainstay::os
