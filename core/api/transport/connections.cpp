// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/connections.h"

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>

#include <cerrno>
#include <chrono>
#include <future>
#include <memory>
#include <thread>
#include <utility>

#include "core/base/format.h"

namespace mainstay::api {
namespace {

using Deadline = std::chrono::steady_clock::time_point;

/// Zero, or an errno.
int await_connection(int socket, Deadline due) {
  pollfd watched{socket, POLLOUT, 0};
  int ready = -1;
  while (ready < 0) {
    const auto left = std::chrono::ceil<Duration>(due - std::chrono::steady_clock::now());
    ready = left > Duration{0} ? ::poll(&watched, 1, static_cast<int>(left.count())) : 0;
  }
  int failure = ETIMEDOUT;
  socklen_t size = sizeof failure;
  if (ready > 0) {
    ::getsockopt(socket, SOL_SOCKET, SO_ERROR, &failure, &size);
  }
  return failure;
}

/// To the first of its addresses that takes it.
Result<UniqueFd> connect_to_one(const std::string& address, Deadline due) {
  const auto endpoint = parse_endpoint(address);
  if (!endpoint) {
    return fail(Errc::not_found, "cannot resolve the address: " + endpoint.error().context);
  }
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (const int unknown =
          ::getaddrinfo(endpoint->host.c_str(), endpoint->port.c_str(), &hints, &found)) {
    return fail(Errc::not_found,
                std::string("cannot resolve the address: ") + ::gai_strerror(unknown));
  }
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owned(found, &::freeaddrinfo);
  int failure = ECONNREFUSED;
  for (const addrinfo* next = found; next != nullptr; next = next->ai_next) {
    UniqueFd socket(::socket(next->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    failure = socket && ::connect(socket.get(), next->ai_addr, next->ai_addrlen) == 0 ? 0 : errno;
    failure = failure == EINPROGRESS ? await_connection(socket.get(), due) : failure;
    if (failure == 0) {
      return socket;
    }
  }
  return fail(failure == ETIMEDOUT ? Errc::timed_out : Errc::unavailable,
              fail_errno("cannot connect to port " + endpoint->port, failure).context +
                  (failure == ECONNREFUSED
                       ? ". On that host, run: systemctl enable --now mainstay-gate.socket"
                       : ""));
}

}  // namespace

/// A thread for each, since nothing else ends the wait for a silent name server: getaddrinfo_a may
/// write to a list that gai_suspend has left.
std::vector<Result<UniqueFd>> connect_to(const std::vector<HostRequest>& requests,
                                         Duration timeout) {
  const Deadline due = std::chrono::steady_clock::now() + timeout;
  std::vector<std::future<Result<UniqueFd>>> begun;
  for (const HostRequest& request : requests) {
    std::packaged_task<Result<UniqueFd>()> task(
        [address = request.address.empty() ? request.host : request.address, due] {
          return connect_to_one(address, due);
        });
    begun.push_back(task.get_future());
    std::thread(std::move(task)).detach();
  }
  std::vector<Result<UniqueFd>> sockets;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    Result<UniqueFd> socket =
        begun[i].wait_until(due) == std::future_status::ready
            ? begun[i].get()
            : fail(Errc::timed_out,
                   formatted("connection timed out after {} s", timeout.count() / 1000));
    sockets.push_back(socket ? std::move(socket) : within(requests[i].host, socket.error()));
  }
  return sockets;
}

}  // namespace mainstay::api
