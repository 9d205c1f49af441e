// SPDX-License-Identifier: Apache-2.0
#include "plugins/redis/session.h"

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <array>
#include <memory>
#include <utility>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"

namespace mainstay::redis {
namespace {

constexpr std::size_t kMaxReplyBytes = 1 << 16;
constexpr int kSocketType = SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC;

using Address = std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)>;

/// Of "192.0.2.1:6379" or "[2001:db8::1]:6379". Null if it is malformed.
Address parse_address(std::string_view text, bool keeps_port) {
  const std::size_t colon = text.rfind(':');
  std::string host(text.substr(0, colon));
  std::erase_if(host, [](char each) { return each == '[' || each == ']'; });
  const std::string port(keeps_port ? text.substr(colon + 1) : "0");
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  const bool is_valid = ::getaddrinfo(host.c_str(), port.c_str(), &hints, &found) == 0;
  return {is_valid ? found : nullptr, &::freeaddrinfo};
}

bool connect_within(int socket, const addrinfo& address, const partial::TimeLimit& limit) {
  if (::connect(socket, address.ai_addr, address.ai_addrlen) == 0) {
    return true;
  }
  int error = 0;
  socklen_t size = sizeof error;
  return errno == EINPROGRESS && limit.await(socket, POLLOUT) &&
         ::getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &size) == 0 && error == 0;
}

}  // namespace

Session Session::to_unix_socket(const std::string& path, const agent::Process& server,
                                const partial::TimeLimit& limit) {
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  path.copy(std::data(address.sun_path), sizeof address.sun_path - 1);
  UniqueFd socket(::socket(AF_UNIX, kSocketType, 0));
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the socket API requires it
  const auto* generic = reinterpret_cast<const sockaddr*>(&address);
  const bool is_connected = ::connect(socket.get(), generic, sizeof address) == 0 &&
                            partial::is_connected_to(socket.get(), server);
  return {is_connected ? std::move(socket) : UniqueFd(), limit};
}

Session Session::to_address(std::string_view address, std::string_view from,
                            const partial::TimeLimit& limit) {
  const Address remote = parse_address(address, true);
  const Address local = parse_address(from, false);
  UniqueFd socket(remote ? ::socket(remote->ai_family, kSocketType, 0) : -1);
  const bool is_connected =
      socket && (!local || ::bind(socket.get(), local->ai_addr, local->ai_addrlen) == 0) &&
      connect_within(socket.get(), *remote, limit);
  return {is_connected ? std::move(socket) : UniqueFd(), limit};
}

std::optional<std::string> Session::call(const std::vector<std::string_view>& command) {
  std::string request = formatted("*{}\r\n", command.size());
  for (const std::string_view word : command) {
    request += formatted("${}\r\n{}\r\n", word.size(), word);
  }
  if (::send(socket_.get(), request.data(), request.size(), MSG_NOSIGNAL) != std::ssize(request)) {
    socket_ = UniqueFd();
  }
  const auto header = take_line();
  if (!header || !header->starts_with('*')) {
    return header ? take_value(*header) : std::nullopt;
  }
  std::optional<std::string> last;
  for (int left = leading_number<int>(header->substr(1)).value_or(0); left > 0 && socket_; --left) {
    const auto element = take_line();
    last = element ? take_value(*element) : std::nullopt;
  }
  return last;
}

void Session::authenticate(std::string_view user, std::string_view password) {
  if (!password.empty()) {
    user.empty() ? call({"AUTH", password}) : call({"AUTH", user, password});
  }
}

Fields Session::replication() {
  const std::string info = call({"INFO", "replication"}).value_or("");
  Fields fields;
  for (std::string_view rest = info; !rest.empty();) {
    std::string_view line = take_until(rest, '\n');
    const std::string_view name = take_until(line, ':');
    if (!line.empty()) {
      fields.emplace(name, take_until(line, '\r'));
    }
  }
  return fields;
}

bool Session::receive() {
  std::array<char, 4096> buffer{};
  const ssize_t count =
      socket_ && received_.size() < kMaxReplyBytes && limit_.await(socket_.get(), POLLIN)
          ? ::read(socket_.get(), buffer.data(), buffer.size())
          : 0;
  if (count <= 0) {
    socket_ = UniqueFd();
    received_.clear();
    return false;
  }
  received_.append(buffer.data(), static_cast<std::size_t>(count));
  return true;
}

std::optional<std::string> Session::take_line() {
  while (!received_.contains("\r\n")) {
    if (!receive()) {
      return std::nullopt;
    }
  }
  std::string line = received_.substr(0, received_.find("\r\n"));
  received_.erase(0, line.size() + 2);
  return line;
}

std::optional<std::string> Session::take_value(const std::string& header) {
  if (header.starts_with('+') || header.starts_with(':')) {
    return header.substr(1);
  }
  const auto size =
      header.starts_with('$') ? leading_number<std::uint32_t>(header.substr(1)) : std::nullopt;
  if (!size) {
    return std::nullopt;  // an error or a null
  }
  const std::size_t with_line_end = std::size_t{*size} + 2;
  while (received_.size() < with_line_end) {
    if (!receive()) {
      return std::nullopt;
    }
  }
  std::string value = received_.substr(0, *size);
  received_.erase(0, with_line_end);
  return value;
}

}  // namespace mainstay::redis
