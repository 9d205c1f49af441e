// SPDX-License-Identifier: Apache-2.0
#include "core/base/log_outlet.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

namespace mainstay {

LogOutlet::LogOutlet(int fd, std::string journal_socket)
    : fd_(fd), journal_socket_(std::move(journal_socket)) {
  struct stat status {};
  if (::fstat(fd, &status) != 0) {
    return;
  }
  is_socket_ = S_ISSOCK(status.st_mode);
  if (S_ISFIFO(status.st_mode) || S_ISCHR(status.st_mode)) {
    // O_NONBLOCK belongs to an opening, which we share with those who started us.
    own_.reset(::open(("/proc/self/fd/" + std::to_string(fd)).c_str(),
                      O_WRONLY | O_APPEND | O_NONBLOCK | O_NOCTTY | O_CLOEXEC));
    fd_ = own_ ? own_.get() : fd;
  }
}

/// systemd keeps the streams across a restart of journald, but not across a stop and a start.
bool LogOutlet::reconnect() const {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  journal_socket_.copy(static_cast<char*>(address.sun_path), sizeof address.sun_path - 1);
  // The fields are: identifier, unit, priority, level prefix, and three kinds of forwarding.
  const std::string header = std::string(program_invocation_short_name) + "\n\n6\n1\n0\n0\n0\n";
  const UniqueFd stream(::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the socket API's own idiom.
  const auto* const where = reinterpret_cast<const sockaddr*>(&address);
  // Child processes inherit the descriptor and expect it to block.
  return stream && ::connect(stream.get(), where, sizeof address) == 0 &&
         ::send(stream.get(), header.data(), header.size(), MSG_NOSIGNAL) ==
             static_cast<ssize_t>(header.size()) &&
         ::fcntl(stream.get(), F_SETFL, 0) == 0 && ::dup2(stream.get(), fd_) == fd_;
}

std::size_t LogOutlet::write_some(std::string_view text) const {
  const auto put = [&] {
    return is_socket_ ? ::send(fd_, text.data(), text.size(), MSG_DONTWAIT | MSG_NOSIGNAL)
                      : ::write(fd_, text.data(), text.size());
  };
  ssize_t written = put();
  const bool is_closed = written < 0 && is_socket_ && (errno == EPIPE || errno == ECONNRESET);
  if (is_closed && !journal_socket_.empty() && reconnect()) {
    written = put();
  }
  return written > 0 ? static_cast<std::size_t>(written) : 0;
}

void LogOutlet::flush() {
  kept_.erase(0, kept_.empty() ? 0 : write_some(kept_));
  if (kept_.empty() && dropped_ > 0) {
    kept_ = "<4>the log reader did not keep up: " + std::to_string(dropped_) +
            " lines were dropped here\n";
    dropped_ = 0;
    kept_.erase(0, write_some(kept_));
  }
}

void LogOutlet::write(std::string_view line) {
  flush();
  const std::size_t written = kept_.empty() ? write_some(line) : 0;
  if (written > 0 || kept_.size() + line.size() <= kMaxKept) {
    kept_ += line.substr(written);
  } else {
    ++dropped_;
  }
}

}  // namespace mainstay
