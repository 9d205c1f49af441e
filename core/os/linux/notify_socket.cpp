// SPDX-License-Identifier: Apache-2.0
#include "core/os/linux/notify_socket.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <string_view>

#include "core/base/number.h"

namespace mainstay::os {
namespace {

std::string_view variable(const char* name) {
  const char* const value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): before any thread
  return value == nullptr ? std::string_view() : value;
}

/// A path, or a name that is no file: '@' stands for its first byte, 0.
UniqueFd connect_to(std::string_view name) {
  sockaddr_un address{};
  if (name.size() < 2 || name.size() >= sizeof address.sun_path ||
      (name.front() != '/' && name.front() != '@')) {
    return {};
  }
  address.sun_family = AF_UNIX;
  std::memcpy(&address.sun_path[0], name.data(), name.size());
  if (name.front() == '@') {
    address.sun_path[0] = '\0';
  }
  UniqueFd fd(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + name.size());
  const bool connected =
      fd && ::connect(fd.get(), reinterpret_cast<const sockaddr*>(&address), size) == 0;
  return connected ? std::move(fd) : UniqueFd();
}

}  // namespace

NotifySocket::NotifySocket()
    : socket_(connect_to(variable("NOTIFY_SOCKET"))),
      is_systemd_(variable("NOTIFY_SOCKET") == "/run/systemd/notify") {
  const auto timeout = parse_number<std::int64_t>(variable("WATCHDOG_USEC"));
  const std::string_view meant = variable("WATCHDOG_PID");
  if (timeout.value_or(0) > 0 &&
      (meant.empty() || parse_number<std::int64_t>(meant) == ::getpid())) {
    timeout_ = std::chrono::microseconds(*timeout);
  }
  ::unsetenv("NOTIFY_SOCKET");  // NOLINT(concurrency-mt-unsafe): programs that we start are not us
}

bool NotifySocket::starts_at_boot() const {
  return !is_systemd_ ||
         ::access("/etc/systemd/system/multi-user.target.wants/mainstayd.service", F_OK) == 0;
}

void NotifySocket::notify(const std::string& assignments) {
  if (!socket_) {
    return;
  }
  const std::string text = unreported_ + assignments;
  if (::send(socket_.get(), text.data(), text.size(), MSG_DONTWAIT | MSG_NOSIGNAL) >= 0) {
    unreported_.clear();
  } else if (text.size() < kMaxUnreported) {
    unreported_ = text + "\n";
  }
}

}  // namespace mainstay::os
