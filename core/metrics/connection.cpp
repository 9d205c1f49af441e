// SPDX-License-Identifier: Apache-2.0
#include "core/metrics/connection.h"

#include <fcntl.h>
#include <grp.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>

#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>

#include "core/base/format.h"
#include "core/metrics/families.h"
#include "core/metrics/queries.h"
#include "core/metrics/role_checks.h"

namespace mainstay::metrics {
namespace {

namespace http = boost::beast::http;
using Clock = std::chrono::steady_clock;
using Parser = http::request_parser<http::empty_body>;

constexpr std::chrono::seconds kRequestTimeout{10};
constexpr unsigned kLifetimeSeconds = 30;
constexpr std::uint32_t kMaxHeader = 8192;
constexpr std::size_t kMaxPath = 1024;
constexpr unsigned kNobody = 65534;
constexpr std::string_view kMetricsPath = "/metrics";

/// For good.
void drop_privileges() {
  if (::geteuid() == 0 &&
      (::setgroups(0, nullptr) != 0 || ::setgid(kNobody) != 0 || ::setuid(kNobody) != 0)) {
    print_to(stderr, "mainstay-metrics: cannot drop root privileges\n");
    std::_Exit(1);
  }
}

struct Response {
  const char* status;
  std::string body = {};
  const char* type = "text/plain; charset=utf-8";
};

void write_all(int fd, std::string_view text) {
  while (!text.empty()) {
    const ssize_t size = ::write(fd, text.data(), text.size());
    if (size <= 0) {
      return;
    }
    text.remove_prefix(static_cast<std::size_t>(size));
  }
}

[[noreturn]] void respond(const Response& answer) {
  write_all(STDOUT_FILENO,
            formatted("HTTP/1.1 {}\r\nContent-Type: {}\r\nContent-Length: {}\r\nCache-Control: "
                      "no-store\r\nConnection: close\r\n\r\n{}",
                      answer.status, answer.type, answer.body.size(), answer.body));
  // Without privileges, the process may not inspect itself, which sanitizers do at a normal exit.
  std::_Exit(0);
}

/// Returns the refusal if there is no valid header.
std::optional<Response> read_header(Parser& parser) {
  parser.header_limit(kMaxHeader);
  const Clock::time_point end = Clock::now() + kRequestTimeout;
  std::string text;
  while (!parser.is_header_done()) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(end - Clock::now());
    pollfd input{STDIN_FILENO, POLLIN, 0};
    if (left.count() <= 0 || ::poll(&input, 1, static_cast<int>(left.count())) <= 0) {
      return Response{"408 Request Timeout", "no request was received within 10 seconds\n"};
    }
    std::array<char, 4096> block{};
    const ssize_t size = ::read(STDIN_FILENO, block.data(), block.size());
    if (size <= 0) {
      return Response{"400 Bad Request", "the request is incomplete\n"};
    }
    text.append(block.data(), static_cast<std::size_t>(size));
    boost::system::error_code error;
    const std::size_t used = parser.put(boost::asio::buffer(text), error);
    if (error && error != http::error::need_more) {
      return error == http::error::header_limit
                 ? Response{"431 Request Header Fields Too Large",
                            "the request header exceeds 8192 bytes\n"}
                 : Response{"400 Bad Request", "the request is not valid HTTP\n"};
    }
    text.erase(0, used);
  }
  return std::nullopt;
}

/// Refuses the request, or writes its path to `parent`.
[[noreturn]] void read_request(int parent) {
  drop_privileges();
  Parser parser;
  if (const auto refusal = read_header(parser)) {
    respond(*refusal);
  }
  const http::verb method = parser.get().method();
  std::string_view path(parser.get().target().data(), parser.get().target().size());
  path = path.substr(0, path.find('?'));
  if (path.starts_with(RoleCheck::kPrefix)) {
    if (method != http::verb::get && method != http::verb::head && method != http::verb::options) {
      respond({"405 Method Not Allowed", "only GET, HEAD and OPTIONS are supported\n"});
    }
    if (path.size() > kMaxPath) {
      respond({"404 Not Found"});
    }
  } else if (method != http::verb::get) {
    respond({"405 Method Not Allowed", "only the GET method is supported\n"});
  } else if (path != kMetricsPath) {
    respond({"404 Not Found", "metrics are at /metrics\n"});
  }
  write_all(parent, path);
  std::_Exit(0);
}

/// Empty if the child has refused the request.
std::string requested_path() {
  std::array<int, 2> ends{};
  const pid_t child = ::pipe2(ends.data(), O_CLOEXEC) == 0 ? ::fork() : -1;
  if (child < 0) {
    respond({"503 Service Unavailable"});
  }
  if (child == 0) {
    ::alarm(kLifetimeSeconds);
    read_request(ends[1]);
  }
  ::close(ends[1]);
  std::array<char, kMaxPath> path{};
  const ssize_t size = ::read(ends[0], path.data(), path.size());  // The write is atomic.
  ::waitpid(child, nullptr, 0);
  return {path.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0))};
}

Response metrics_response(int turns) {
  constexpr int kNice = 5;
  ::setpriority(PRIO_PROCESS, 0, kNice);
  const bool has_turn = turns >= 0 && ::lockf(turns, F_LOCK, 0) == 0;
  Response response{"200 OK", gather(), kContentType};
  if (has_turn) {
    ::close(turns);
  }
  return response;
}

/// It has no body, so it suits every method.
Response check_response(std::string_view path) {
  const std::optional<RoleCheck> check = parse_role_check(path);
  const std::optional<cib::Serving> state = check ? query_role(check->resource) : std::nullopt;
  if (!check || !state) {
    return {"404 Not Found"};
  }
  return {check->passes(*state) ? "200 OK" : "503 Service Unavailable"};
}

}  // namespace

void serve_connection(Offer offer, int turns) {
  ::alarm(kLifetimeSeconds);
  const std::string path = requested_path();
  if (path.empty()) {
    std::_Exit(0);
  }
  const Response response = path == kMetricsPath && offer == Offer::everything
                                ? metrics_response(turns)
                                : check_response(path);
  drop_privileges();
  respond(response);
}

}  // namespace mainstay::metrics
