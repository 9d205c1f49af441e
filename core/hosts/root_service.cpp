// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/root_service.h"

#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>

#include <array>

#include "core/base/unique_fd.h"

namespace mainstay::cli {

std::optional<std::string> query_root_service(std::string_view socket_path,
                                              const std::string& request,
                                              std::chrono::seconds timeout, std::size_t max_size) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  socket_path.copy(address.sun_path, sizeof address.sun_path - 1);
  const timeval limit{.tv_sec = timeout.count(), .tv_usec = 0};
  const UniqueFd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the socket API's own idiom.
  const auto* const where = reinterpret_cast<const sockaddr*>(&address);
  if (!socket || ::connect(socket.get(), where, sizeof address) != 0 ||
      ::setsockopt(socket.get(), SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit) != 0 ||
      ::send(socket.get(), request.data(), request.size(), MSG_NOSIGNAL) !=
          static_cast<ssize_t>(request.size()) ||
      ::shutdown(socket.get(), SHUT_WR) != 0) {
    return std::nullopt;
  }
  std::string answer;
  std::array<char, 65536> piece{};
  while (answer.size() < max_size) {
    const ssize_t got = ::recv(socket.get(), piece.data(), piece.size(), 0);
    if (got <= 0) {
      break;
    }
    answer.append(piece.data(), static_cast<std::size_t>(got));
  }
  return answer.empty() ? std::nullopt : std::optional(answer);
}

}  // namespace mainstay::cli
