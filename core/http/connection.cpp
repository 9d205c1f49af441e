// SPDX-License-Identifier: Apache-2.0
#include "core/http/connection.h"

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <system_error>

#include "core/base/time.h"

namespace mainstay::http {
namespace {

using Addresses = std::unique_ptr<addrinfo, void (*)(addrinfo*)>;

Error failure(int error) {
  return fail(Errc::unavailable, std::generic_category().message(error));
}

Result<Addresses> resolve(const char* host, const char* port) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (const int code = ::getaddrinfo(host, port, &hints, &found)) {
    return fail(Errc::unavailable, ::gai_strerror(code));
  }
  return Addresses(found, ::freeaddrinfo);
}

bool bind_to_loopback(int socket, int family) {
  // Otherwise the kernel would take a port now, of which there are fewer than connections.
  const int on = 1;
  ::setsockopt(socket, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &on, sizeof on);
  const Result<Addresses> self = resolve(family == AF_INET6 ? "::1" : "127.0.0.1", nullptr);
  return self && ::bind(socket, (*self)->ai_addr, (*self)->ai_addrlen) == 0;
}

}  // namespace

Result<Connection> Connection::open(const Target& target, Deadline deadline) {
  const Result<Addresses> addresses = resolve(target.host.c_str(), target.port.c_str());
  if (!addresses) {
    return addresses.error();
  }
  Status status = fail(Errc::unavailable, "the host name has no IP address");
  for (const addrinfo* each = addresses->get();
       each != nullptr && status.error().code != Errc::timed_out; each = each->ai_next) {
    Connection connection(
        UniqueFd(::socket(each->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)));
    status = connection.connect_to(*each, target.from_loopback, deadline);
    if (status) {
      return connection;
    }
  }
  return status.error();
}

Status Connection::connect_to(const addrinfo& address, bool from_loopback, Deadline deadline) {
  if (!socket_ || (from_loopback && !bind_to_loopback(socket_.get(), address.ai_family))) {
    return failure(errno);
  }
  const int on = 1;
  ::setsockopt(socket_.get(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  if (::connect(socket_.get(), address.ai_addr, address.ai_addrlen) == 0) {
    return Done{};
  }
  if (Status ready = wait_after(errno == EINPROGRESS ? EAGAIN : errno, POLLOUT, deadline); !ready) {
    return ready;
  }
  int error = 0;
  socklen_t size = sizeof error;
  ::getsockopt(socket_.get(), SOL_SOCKET, SO_ERROR, &error, &size);
  return error == 0 ? Status(Done{}) : failure(error);
}

Status Connection::write(std::string_view bytes, Deadline deadline) {
  while (!bytes.empty()) {
    const ssize_t sent =
        ::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
    if (sent >= 0) {
      bytes.remove_prefix(static_cast<std::size_t>(sent));
    } else if (Status ready = wait_after(errno, POLLOUT, deadline); !ready) {
      return ready;
    }
  }
  return Done{};
}

Result<std::size_t> Connection::read(std::span<char> into, Deadline deadline) {
  while (true) {
    const ssize_t count = ::recv(socket_.get(), into.data(), into.size(), MSG_DONTWAIT);
    if (count >= 0) {
      return static_cast<std::size_t>(count);
    }
    if (const Status ready = wait_after(errno, POLLIN, deadline); !ready) {
      return ready.error();
    }
  }
}

/// Waits if the call had nothing to do yet. Any other error is returned.
Status Connection::wait_after(int error, short events, Deadline deadline) const {
  if (error != EAGAIN && error != EINTR) {
    return failure(error);
  }
  pollfd wanted{.fd = socket_.get(), .events = events, .revents = 0};
  do {
    const auto left = std::chrono::ceil<Duration>(deadline - std::chrono::steady_clock::now());
    const auto pause = std::clamp(left, Duration{1}, Duration{60'000});
    if (::poll(&wanted, 1, static_cast<int>(pause.count())) > 0) {
      return Done{};
    }
  } while (std::chrono::steady_clock::now() < deadline);
  return fail(Errc::timed_out, "the request timed out");
}

}  // namespace mainstay::http
