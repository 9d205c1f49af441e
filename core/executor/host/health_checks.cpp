// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/health_checks.h"

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <memory>
#include <thread>
#include <utility>

#include "core/base/format.h"
#include "core/base/unique_fd.h"
#include "core/model/health_check.h"
#include "core/model/operation_codes.h"

namespace mainstay::executor::host {
namespace {

using Deadline = std::chrono::steady_clock::time_point;

constexpr Duration kRetryPause{50};

Status await_socket(const UniqueFd& socket, short events, Deadline deadline) {
  pollfd state{socket.get(), events, 0};
  int ready = 0;
  do {
    const auto left = std::chrono::ceil<Duration>(deadline - std::chrono::steady_clock::now());
    ready = ::poll(&state, 1,
                   static_cast<int>(std::clamp(left, Duration{1}, Duration{60'000}).count()));
  } while (ready <= 0 && std::chrono::steady_clock::now() < deadline);
  return ready > 0 ? Status(Done{}) : fail(Errc::timed_out, "no response within the timeout");
}

Result<UniqueFd> connect_to(const model::HealthCheck& check, Deadline deadline) {
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(check.address.c_str(), std::to_string(check.port).c_str(), &hints, &found) !=
      0) {
    return fail(Errc::invalid_input, "the address is invalid");
  }
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> peer(found, ::freeaddrinfo);
  UniqueFd socket(::socket(peer->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket ||
      (::connect(socket.get(), peer->ai_addr, peer->ai_addrlen) != 0 && errno != EINPROGRESS)) {
    return fail_errno("cannot connect");
  }
  if (const Status ready = await_socket(socket, POLLOUT, deadline); !ready) {
    return ready.error();
  }
  int error = 0;
  socklen_t size = sizeof error;
  ::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &error, &size);
  return error == 0 ? Result<UniqueFd>(std::move(socket)) : fail_errno("cannot connect", error);
}

/// Only the status code of the response is read.
Status check_http(const UniqueFd& socket, const model::HealthCheck& check, Deadline deadline) {
  const std::string request =
      formatted("GET {} HTTP/1.1\r\nHost: {}\r\nUser-Agent: mainstay\r\nConnection: close\r\n\r\n",
                check.path, check.host);
  if (::send(socket.get(), request.data(), request.size(), MSG_NOSIGNAL) < 0) {
    return fail_errno("cannot send the request");
  }
  std::array<char, sizeof "HTTP/1.1 200" - 1> bytes{};
  for (std::size_t size = 0; size < bytes.size();) {
    if (Status ready = await_socket(socket, POLLIN, deadline); !ready) {
      return ready;
    }
    const ssize_t count = ::recv(socket.get(), bytes.data() + size, bytes.size() - size, 0);
    if (count <= 0) {
      return fail(Errc::unavailable, "the server closed the connection without a response");
    }
    size += static_cast<std::size_t>(count);
  }
  const std::string_view line(bytes.data(), bytes.size());
  const std::string code(line.substr(9));
  if (!line.starts_with("HTTP/1.") || code.find_first_not_of("0123456789") != std::string::npos) {
    return fail(Errc::unavailable, "the response is not HTTP");
  }
  return code[0] == '2' || code[0] == '3' ? Status(Done{})
                                          : fail(Errc::unavailable, "HTTP status " + code);
}

Status check_once(const model::HealthCheck& check, Deadline deadline) {
  const Result<UniqueFd> socket = connect_to(check, deadline);
  if (!socket) {
    return socket.error();
  }
  return check.path.empty() ? Status(Done{}) : check_http(*socket, check, deadline);
}

}  // namespace

executor::EndedFrame HealthCheckRunner::run(executor::RunFrame&& frame, const ActionLink& link) {
  const auto url = frame.meta.find(model::kHealthCheckMeta);
  const bool is_start = frame.action == "start";
  const bool is_monitor = frame.action == "monitor" && frame.interval > Duration{0};
  if (url == frame.meta.end() || url->second.empty() || frame.standard == "stonith" ||
      (!is_start && !is_monitor)) {
    return runner_.run(std::move(frame), link);
  }
  const auto check = model::parse_health_check(url->second);
  if (!check && is_start) {
    executor::EndedFrame refusal;
    refusal.id = frame.id;
    refusal.exit_code = model::kOcfErrConfigured;
    refusal.reason =
        formatted("{} is invalid. Use {}", model::kHealthCheckMeta, model::kHealthCheckSyntax);
    return refusal;
  }
  // The answer must precede the timeout, at which mainstayd terminates the whole agent host.
  const Deadline deadline = std::chrono::steady_clock::now() + frame.timeout -
                            std::min(frame.timeout / 10, Duration{500});
  executor::EndedFrame answer = runner_.run(std::move(frame), link);
  const bool is_promoted = answer.exit_code == model::kOcfRunningPromoted;
  if (!check || answer.ending != executor::Ending::done ||
      (answer.exit_code != model::kOcfOk && !is_promoted)) {
    return answer;
  }
  Status passed = check_once(*check, deadline);
  while (!passed && is_start && std::chrono::steady_clock::now() + 2 * kRetryPause < deadline) {
    std::this_thread::sleep_for(kRetryPause);
    passed = check_once(*check, deadline);
  }
  if (!passed) {
    answer.exit_code = is_promoted ? model::kOcfFailedPromoted : model::kOcfErrGeneric;
    answer.reason =
        formatted("the health check of {} failed: {}", check->host, passed.error().context);
  }
  return answer;
}

}  // namespace mainstay::executor::host
