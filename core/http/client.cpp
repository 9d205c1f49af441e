// SPDX-License-Identifier: Apache-2.0
#include "core/http/client.h"

#include <array>

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include "core/base/format.h"
#include "core/base/number.h"

namespace mainstay::http {
namespace {

namespace beast = boost::beast::http;

Error no_response() {
  return fail(Errc::unavailable, "the server closed the connection without a response");
}

}  // namespace

std::string host_header(const std::string& host, const std::string& port) {
  const bool is_ipv6 = host.contains(':');
  return (is_ipv6 ? "[" + host + "]" : host) + (port.empty() ? "" : ":" + port);
}

Status send(Stream& stream, const Request& request, Deadline deadline) {
  std::vector<std::string> lines{formatted("{} {} HTTP/1.1", request.method, request.path),
                                 "Host: " + request.host, "User-Agent: mainstay"};
  for (const auto& [name, value] : request.headers) {
    lines.push_back(formatted("{}: {}", name, value));
  }
  if (!request.body.empty()) {
    lines.push_back(formatted("Content-Length: {}", request.body.size()));
  }
  if (!request.keeps_connection) {
    lines.emplace_back("Connection: close");
  }
  for (const std::string& line : lines) {
    if (line.find_first_of("\r\n") != std::string::npos) {
      return fail(Errc::invalid_input, "the path or a header of the request has a line break");
    }
  }
  return stream.write(join(lines, "\r\n") + "\r\n\r\n" + request.body, deadline);
}

Error error_of(const boost::beast::error_code& code) {
  return fail(code == beast::error::body_limit || code == beast::error::header_limit
                  ? Errc::limit_exceeded
                  : Errc::unavailable,
              code.message());
}

Result<Response> receive(Stream& stream, const Request& request, std::size_t max_body,
                         Deadline deadline) {
  beast::response_parser<beast::string_body> parser;
  parser.body_limit(max_body);
  constexpr std::uint32_t kMaxHeaders = 300 * 1024;  // as in curl; the library's default is 8 KiB
  parser.header_limit(kMaxHeaders);
  parser.skip(request.method == "HEAD");
  std::string unread;
  std::array<char, std::size_t{16} << 10U> piece{};
  boost::beast::error_code code = beast::error::need_more;
  for (bool at_end = false; !at_end && !parser.is_done();) {
    if (code == beast::error::need_more || unread.empty()) {
      const Result<std::size_t> count = stream.read(piece, deadline);
      if (!count || (*count == 0 && !parser.got_some())) {
        return count ? no_response() : count.error();
      }
      unread.append(piece.data(), *count);
      at_end = *count == 0;
    }
    if (at_end) {
      parser.put_eof(code);
    } else {
      unread.erase(0, parser.put(boost::asio::buffer(unread), code));
    }
    if (code && (at_end || code != beast::error::need_more)) {
      return error_of(code);
    }
  }
  return Response{.status = parser.get().result_int(),
                  .location = std::string(parser.get()[beast::field::location]),
                  .body = std::move(parser.get().body()),
                  .keeps_connection = parser.keep_alive()};
}

Result<unsigned> receive_status(Stream& stream, Deadline deadline) {
  constexpr std::string_view kSample = "HTTP/1.1 200";
  std::array<char, kSample.size()> bytes{};
  for (std::size_t size = 0; size < bytes.size();) {
    const Result<std::size_t> count = stream.read(std::span(bytes).subspan(size), deadline);
    if (!count || *count == 0) {
      return count ? no_response() : count.error();
    }
    size += *count;
  }
  const std::string_view line(bytes.data(), bytes.size());
  const auto status = parse_number<unsigned>(line.substr(kSample.find(' ') + 1));
  return line.starts_with("HTTP/1.") && status
             ? Result<unsigned>(*status)
             : fail(Errc::unavailable, "the response is not HTTP");
}

Result<Response> exchange(Stream& stream, const Request& request, std::size_t max_body,
                          Deadline deadline) {
  const Status sent = send(stream, request, deadline);
  return sent ? receive(stream, request, max_body, deadline) : sent.error();
}

}  // namespace mainstay::http
