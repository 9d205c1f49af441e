// SPDX-License-Identifier: Apache-2.0
#include "plugins/apache/http_get.h"

#include "core/http/client.h"

namespace mainstay::apache {
namespace {

using Clock = std::chrono::steady_clock;

constexpr int kMostRedirects = 5;

struct Answer {
  Page page;
  std::string location;  ///< of a redirect; empty: it is none
};

Result<Answer> ask_server(const Url& url, bool head, Clock::time_point deadline) {
  auto connection = http::Connection::open({url.host, url.port, true}, deadline);
  const http::Request request{.method = head ? "HEAD" : "GET",
                              .host = http::host_header(url.host, url.port == "80" ? "" : url.port),
                              .path = url.path};
  Result<http::Response> response =
      connection ? http::exchange(*connection, request, kLargestPage, deadline)
                 : connection.error();
  if (!response) {
    return response.error();
  }
  Answer answer;
  answer.page.status = response->status;
  if (answer.page.status >= 301 && answer.page.status <= 308 && answer.page.status != 304) {
    answer.location = std::move(response->location);
  }
  answer.page.body = std::move(response->body);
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
