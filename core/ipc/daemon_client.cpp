// SPDX-License-Identifier: Apache-2.0
#include "core/ipc/daemon_client.h"

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <time.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <limits>

#include "core/ipc/audited_command.h"

namespace mainstay::ipc {
namespace {

constexpr std::int64_t kForever = std::numeric_limits<std::int64_t>::max();
constexpr std::size_t kHeader = 4;
constexpr int kWaitTickMs = 1000;

std::int64_t now_ms() {
  timespec now{};
  ::clock_gettime(CLOCK_MONOTONIC, &now);
  return static_cast<std::int64_t>(now.tv_sec) * 1000 + now.tv_nsec / 1'000'000;
}

Error cannot_connect(const std::string& path, int reason) {
  if (reason == EACCES || reason == EPERM) {
    return fail(Errc::permission_denied,
                "permission denied for " + path +
                    ": only root and members of the group haclient may connect to mainstayd");
  }
  if (reason == ENOENT || reason == ECONNREFUSED) {
    return fail(Errc::unavailable, "cluster is not currently running on this node");
  }
  return fail_errno("cannot connect to " + path, reason);
}

}  // namespace

Result<DaemonClient> DaemonClient::connect(const std::string& socket_path) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  if (socket_path.size() >= sizeof address.sun_path) {
    return fail(Errc::invalid_input, "the socket path " + socket_path + " is too long");
  }
  std::memcpy(address.sun_path, socket_path.data(), socket_path.size());
  UniqueFd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (!socket) {
    return fail_errno("cannot create a socket for the connection to mainstayd");
  }
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the socket API's own idiom.
  if (::connect(socket.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) {
    return cannot_connect(socket_path, errno);
  }
  return DaemonClient(std::move(socket));
}

Status DaemonClient::send_all(std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t sent = ::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno == EINTR) {
      continue;
    }
    if (sent <= 0) {
      return fail(Errc::unavailable,
                  "mainstayd closed the connection. Check 'systemctl status mainstayd'");
    }
    bytes.remove_prefix(static_cast<std::size_t>(sent));
  }
  return Done{};
}

Status DaemonClient::receive(std::string& bytes, std::size_t wanted, std::int64_t deadline_ms,
                             int interrupt) {
  bytes.resize(wanted);
  std::size_t have = 0;
  while (have < wanted) {
    const std::int64_t left =
        deadline_ms == kForever ? -1 : std::max<std::int64_t>(0, deadline_ms - now_ms());
    std::array<pollfd, 2> watched = {pollfd{socket_.get(), POLLIN, 0},
                                     pollfd{interrupt, POLLIN, 0}};
    const bool is_tick = on_wait && (left < 0 || left > kWaitTickMs);
    const int ready = ::poll(
        watched.data(), watched.size(),
        is_tick ? kWaitTickMs : static_cast<int>(std::min<std::int64_t>(left, 1'000'000'000)));
    if (ready == 0 && is_tick) {
      on_wait();
      continue;
    }
    if (ready == 0) {
      return fail(Errc::timed_out,
                  "timed out waiting for a reply from the cluster. Check 'mainstay status' before "
                  "you repeat a change");
    }
    if (watched[1].revents != 0) {
      return Error{std::make_error_code(std::errc::interrupted), "interrupted"};
    }
    if (ready < 0) {
      continue;
    }
    const ssize_t got = ::recv(socket_.get(), bytes.data() + have, wanted - have, 0);
    if (got < 0 && errno == EINTR) {
      continue;
    }
    if (got <= 0) {
      return fail(Errc::unavailable,
                  "mainstayd closed the connection. It may have stopped, or this user is neither "
                  "root nor a member of the group haclient");
    }
    have += static_cast<std::size_t>(got);
  }
  return Done{};
}

bool DaemonClient::is_closed() const {
  pollfd watched{socket_.get(), POLLIN, 0};
  return ::poll(&watched, 1, 0) > 0;
}

Result<Reply> DaemonClient::call(const Request& request, std::optional<Duration> patience,
                                 int interrupt) {
  auto sent = send_all(frame(encode(request, own_command())));
  if (!sent) {
    // A refusal may have been written before the daemon closed its end: read on.
    if (sent.error().code != make_error_code(Errc::unavailable)) {
      return sent.error();
    }
  }
  const std::int64_t deadline = patience ? now_ms() + patience->count() : kForever;
  std::string header;
  auto received = receive(header, kHeader, deadline, interrupt);
  if (!received) {
    return received.error();
  }
  const std::size_t length = frame_length(header);
  if (length > kMaxFrame) {
    return fail(Errc::limit_exceeded,
                "the reply from mainstayd exceeds the size limit. Check that mainstay and "
                "mainstayd are of the same release");
  }
  std::string body;
  received = receive(body, length, deadline, interrupt);
  if (!received) {
    return received.error();
  }
  auto reply = decode_reply(std::move(body));
  if (reply && reply->error) {
    return *reply->error;
  }
  return reply;
}

}  // namespace mainstay::ipc
