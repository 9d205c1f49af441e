// SPDX-License-Identifier: Apache-2.0
// The HTTP client: sockets that wait until the deadline, answers read by Boost.Beast.
#include "plugins/apache/http_get.h"

#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <memory>

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include "core/base/unique_fd.h"

namespace mainstay::apache {
namespace {

namespace http = boost::beast::http;
using Clock = std::chrono::steady_clock;
using Addresses = std::unique_ptr<addrinfo, void (*)(addrinfo*)>;

constexpr int kMostRedirects = 5;

struct Answer {
  Page page;
  std::string location;  ///< of a redirect; empty: it is none
};

Result<Addresses> find_addresses(const Url& url) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (const int code = ::getaddrinfo(url.host.c_str(), url.port.c_str(), &hints, &found)) {
    return fail(Errc::unavailable, ::gai_strerror(code));
  }
  return Addresses(found, ::freeaddrinfo);
}

/// Each call waits until the deadline at most.
class Connection {
 public:
  explicit Connection(Clock::time_point deadline) : deadline_(deadline) {}

  /// The first of the addresses that answers.
  Status connect(const addrinfo* targets) {
    Status status = fail(Errc::unavailable, "the host name has no IP address");
    for (const addrinfo* target = targets; target != nullptr; target = target->ai_next) {
      status = connect_to(*target);
      if (status || status.error().code == Errc::timed_out) {
        break;
      }
    }
    return status;
  }

  Status write(std::string_view bytes) {
    while (!bytes.empty()) {
      const ssize_t sent = ::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
      if (sent >= 0) {
        bytes.remove_prefix(static_cast<std::size_t>(sent));
      } else if (const Status ready = wait_after(errno, POLLOUT); !ready) {
        return ready.error();
      }
    }
    return Done{};
  }

  /// How much there is now; 0: the server has closed.
  Result<std::size_t> read(char* into, std::size_t size) {
    while (true) {
      const ssize_t got = ::recv(socket_.get(), into, size, 0);
      if (got >= 0) {
        return static_cast<std::size_t>(got);
      }
      if (const Status ready = wait_after(errno, POLLIN); !ready) {
        return ready.error();
      }
    }
  }

 private:
  Status connect_to(const addrinfo& target) {
    socket_.reset(::socket(target.ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    if (!socket_ || !bind_to_loopback(target.ai_family)) {
      return failed(errno);
    }
    if (::connect(socket_.get(), target.ai_addr, target.ai_addrlen) == 0) {
      return Done{};
    }
    if (errno != EINPROGRESS) {
      return failed(errno);
    }
    if (const Status ready = wait_after(EAGAIN, POLLOUT); !ready) {
      return ready.error();
    }
    int error = 0;
    socklen_t size = sizeof error;
    ::getsockopt(socket_.get(), SOL_SOCKET, SO_ERROR, &error, &size);
    return error == 0 ? Status(Done{}) : failed(error);
  }

  [[nodiscard]] bool bind_to_loopback(int family) const {
    // Else the kernel would take a port already here, of which there are fewer than connections.
    const int on = 1;
    ::setsockopt(socket_.get(), IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &on, sizeof on);
    const char* self = family == AF_INET6 ? "::1" : "127.0.0.1";
    addrinfo hints{};
    hints.ai_flags = AI_NUMERICHOST;
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    if (::getaddrinfo(self, nullptr, &hints, &found) != 0) {
      return false;
    }
    const Addresses owner(found, ::freeaddrinfo);
    return ::bind(socket_.get(), found->ai_addr, found->ai_addrlen) == 0;
  }

  /// Waits if the call had nothing to do yet; else its error.
  [[nodiscard]] Status wait_after(int error, short events) const {
    if (error == EINTR) {
      return Done{};
    }
    if (error != EAGAIN) {
      return failed(error);
    }
    const auto left =
        std::chrono::duration_cast<std::chrono::milliseconds>(deadline_ - Clock::now()).count();
    pollfd wanted{.fd = socket_.get(), .events = events, .revents = 0};
    if (left <= 0 || ::poll(&wanted, 1, static_cast<int>(left)) == 0) {
      return fail(Errc::timed_out, "the request timed out");
    }
    return Done{};
  }

  static Status failed(int error) { return fail(Errc::unavailable, std::strerror(error)); }

  Clock::time_point deadline_;
  UniqueFd socket_;
};

std::string request_for(const Url& url, bool head) {
  const bool is_ipv6 = url.host.find(':') != std::string::npos;
  return (head ? "HEAD " : "GET ") + url.path +
         " HTTP/1.1\r\nHost: " + (is_ipv6 ? "[" + url.host + "]" : url.host) +
         (url.port == "80" ? "" : ":" + url.port) +
         "\r\nUser-Agent: mainstay\r\nConnection: close\r\n\r\n";
}

Result<http::response<http::string_body>> read_response(Connection& connection, bool head) {
  http::response_parser<http::string_body> parser;
  parser.eager(true);
  parser.body_limit(kLargestPage);
  parser.skip(head);
  std::string unread;
  std::array<char, std::size_t{16} * 1024> piece{};
  boost::beast::error_code code;
  while (!parser.is_done()) {
    const Result<std::size_t> got = connection.read(piece.data(), piece.size());
    if (!got) {
      return got.error();
    }
    if (*got == 0) {
      parser.put_eof(code);
    } else {
      unread.append(piece.data(), *got);
      unread.erase(0, parser.put(boost::asio::buffer(unread), code));
    }
    if (code == http::error::need_more) {
      code = {};
    }
    if (code) {
      return fail(code == http::error::body_limit ? Errc::limit_exceeded : Errc::unavailable,
                  code.message());
    }
  }
  return parser.release();
}

Result<Answer> ask_server(const Url& url, bool head, Clock::time_point deadline) {
  const Result<Addresses> addresses = find_addresses(url);
  if (!addresses) {
    return addresses.error();
  }
  Connection connection(deadline);
  if (const Status connected = connection.connect(addresses->get()); !connected) {
    return connected.error();
  }
  if (const Status sent = connection.write(request_for(url, head)); !sent) {
    return sent.error();
  }
  auto response = read_response(connection, head);
  if (!response) {
    return response.error();
  }
  Answer answer;
  answer.page.status = response->result_int();
  if (answer.page.status >= 301 && answer.page.status <= 308 && answer.page.status != 304) {
    answer.location = std::string((*response)[http::field::location]);
  }
  answer.page.body = std::move(response->body());
  return answer;
}

Result<Answer> ask(const std::string& address, bool head, Clock::time_point deadline) {
  const auto url = parse_url(address);
  if (!url) {
    return fail(Errc::invalid_input, "\"" + address + "\" is not a valid http:// URL");
  }
  Result<Answer> answer = ask_server(*url, head, deadline);
  return answer ? std::move(answer)
                : within("http://" + url->host + ":" + url->port + url->path, answer.error());
}

/// `location` may lack the scheme, the host, or the folder of the page that was asked for.
std::string resolve(const std::string& asked, const std::string& location) {
  if (location.starts_with("//")) {
    return "http:" + location;
  }
  const std::string host = asked.substr(0, asked.find('/', asked.find("//") + 2));
  if (location.starts_with('/')) {
    return host + location;
  }
  if (location.find("://") != std::string::npos) {
    return location;
  }
  const std::string path = asked.substr(host.size(), asked.find('?') - host.size());
  return host + (path.empty() ? "/" : path.substr(0, path.rfind('/') + 1)) + location;
}

}  // namespace

std::optional<Url> parse_url(const std::string& text) {
  constexpr std::string_view kScheme = "http://";
  if (!text.starts_with(kScheme)) {
    return std::nullopt;
  }
  const std::string rest = text.substr(kScheme.size());
  const std::size_t slash = rest.find('/');
  const std::string authority = rest.substr(0, slash);
  Url url;
  if (slash != std::string::npos) {
    url.path = rest.substr(slash, rest.find('#') - slash);
  }
  const bool bracketed = authority.starts_with('[');
  const std::size_t end = bracketed ? authority.find(']') : authority.find(':');
  if (bracketed && end == std::string::npos) {
    return std::nullopt;
  }
  url.host = bracketed ? authority.substr(1, end - 1) : authority.substr(0, end);
  const std::size_t colon = end == std::string::npos ? end : authority.find(':', end);
  if (colon != std::string::npos) {
    url.port = authority.substr(colon + 1);
  }
  const bool port_is_number = !url.port.empty() && url.port.size() <= 5 &&
                              url.port.find_first_not_of("0123456789") == std::string::npos;
  if (url.host.empty() || !port_is_number || url.host.find('@') != std::string::npos ||
      url.path.find_first_of(" \r\n") != std::string::npos) {
    return std::nullopt;
  }
  return url;
}

Result<Page> http_get(const std::string& url, Clock::time_point deadline) {
  std::string next = url;
  std::optional<Page> redirect;
  for (int redirects = 0; redirects <= kMostRedirects; ++redirects) {
    Result<Answer> answer = ask(next, false, deadline);
    if (!answer) {
      return redirect ? Result<Page>(*redirect) : answer.error();
    }
    if (answer->location.empty()) {
      return std::move(answer->page);
    }
    next = resolve(next, answer->location);
    redirect = std::move(answer->page);
    redirect->moved_to = next;
  }
  return fail(Errc::limit_exceeded, url + ": too many redirects");
}

Status http_probe(const std::string& url, Clock::time_point deadline) {
  const auto answer = ask(url, true, deadline);
  return answer ? Status(Done{}) : Status(answer.error());
}

}  // namespace mainstay::apache
