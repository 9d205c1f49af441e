// SPDX-License-Identifier: Apache-2.0
// Checks that a service responds, and waits until it does. Agents include <mainstay/agent_tools.h>.
#pragma once

#include <netdb.h>
#include <sys/socket.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <system_error>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_descriptor.h"

namespace mainstay::agent {

/// Calls `condition` until it returns true, with pauses that grow from 2 ms to 100 ms. Returns
/// false at the limit.
template <class Condition>
bool wait_until(std::chrono::milliseconds limit, Condition condition) {
  const detail::Deadline deadline(limit);
  for (std::chrono::milliseconds pause(2); !condition();
       pause = std::min(pause * 2, std::chrono::milliseconds(100))) {
    if (deadline.left() <= pause) {
      return false;
    }
    detail::Deadline(pause).wait(std::span<pollfd>());
  }
  return true;
}

struct TcpCheck {
  std::string address = "127.0.0.1";  ///< an IPv4 or IPv6 address; a name lookup has no deadline
  std::uint16_t port = 0;
  std::string send = {};    ///< a short request that is sent after connecting
  std::string expect = {};  ///< the required beginning of the greeting or the response
};

namespace detail {

/// Returns 0 or an errno value.
inline int connect_socket(const Descriptor& socket, const addrinfo& peer,
                          const Deadline& deadline) {
  if (::connect(socket.get(), peer.ai_addr, peer.ai_addrlen) != 0 && errno != EINPROGRESS) {
    return errno;
  }
  int error = ETIMEDOUT;
  socklen_t size = sizeof error;
  if (deadline.wait(socket, POLLOUT)) {
    ::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &error, &size);
  }
  return error;
}

/// Returns fewer bytes if the connection ends or the deadline passes.
inline std::string receive_bytes(const Descriptor& socket, std::size_t size,
                                 const Deadline& deadline) {
  std::string bytes(size, '\0');
  std::size_t received = 0;
  while (received < size && deadline.wait(socket)) {
    const ssize_t count = ::recv(socket.get(), &bytes[received], size - received, 0);
    if (count <= 0) {
      break;
    }
    received += static_cast<std::size_t>(count);
  }
  return bytes.substr(0, received);
}

}  // namespace detail

/// Connects as a client does. Returns success, or a failure with the reason.
inline ActionResult check_tcp(const TcpCheck& check, std::chrono::milliseconds limit) {
  const detail::Deadline deadline(limit);
  const std::string port = std::to_string(check.port);
  const std::string peer = check.address + " port " + port;
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(check.address.c_str(), port.c_str(), &hints, &found) != 0) {
    return ActionResult::misconfigured("'" + check.address + "' is not an IP address");
  }
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner(found, &::freeaddrinfo);
  const detail::Descriptor socket(
      ::socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  if (const int error = socket ? detail::connect_socket(socket, *found, deadline) : errno) {
    return ActionResult::failed("cannot connect to " + peer + ": " +
                                std::generic_category().message(error));
  }
  if (!check.send.empty() && ::send(socket.get(), check.send.data(), check.send.size(),
                                    MSG_NOSIGNAL) != std::ssize(check.send)) {
    return ActionResult::failed("cannot send the request to " + peer);
  }
  const std::string response = detail::receive_bytes(socket, check.expect.size(), deadline);
  if (response != check.expect) {
    return ActionResult::failed((response.empty() ? "no" : "unexpected") +
                                (" response from " + peer));
  }
  return ActionResult::ok();
}

}  // namespace mainstay::agent
