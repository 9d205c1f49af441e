// SPDX-License-Identifier: Apache-2.0
#include "plugins/fence_redfish/https_client.h"

#include <openssl/evp.h>

#include <algorithm>
#include <utility>
#include <vector>

#include <boost/asio/ssl.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>

#include "core/base/format.h"

namespace mainstay::redfish {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using boost::system::error_code;
using power::Clock;

constexpr std::size_t kMaxBody = std::size_t{1} << 20U;

std::string base64(const std::string& text) {
  const std::vector<unsigned char> bytes(text.begin(), text.end());
  std::vector<unsigned char> encoded(4 * (bytes.size() / 3 + 1) + 1);
  const int size = EVP_EncodeBlock(encoded.data(), bytes.data(), static_cast<int>(bytes.size()));
  return {encoded.begin(), encoded.begin() + size};
}

}  // namespace

class HttpsClient::Connection {
 public:
  error_code open(const Server& server, Clock::time_point deadline) {
    error_code error;
    const auto address = asio::ip::make_address(server.address, error);
    if (!error && server.verifies_certificate) {
      tls_.set_default_verify_paths(error);
      stream_.set_verify_mode(asio::ssl::verify_peer);
      stream_.set_verify_callback(asio::ssl::host_name_verification(server.host));
    }
    if (error) {
      return error;
    }
    socket().expires_at(deadline);
    error = await([&](auto done) { socket().async_connect({address, server.port}, done); });
    if (error) {
      return error;
    }
    socket().socket().set_option(asio::ip::tcp::no_delay(true), error);
    return await([&](auto done) { stream_.async_handshake(asio::ssl::stream_base::client, done); });
  }

  error_code exchange(const http::request<http::string_body>& request,
                      http::response_parser<http::string_body>& response,
                      Clock::time_point deadline) {
    socket().expires_at(deadline);
    const error_code error = await([&](auto done) { http::async_write(stream_, request, done); });
    return error ? error
                 : await([&](auto done) { http::async_read(stream_, buffer_, response, done); });
  }

 private:
  boost::beast::tcp_stream& socket() { return stream_.next_layer(); }

  /// Only asynchronous operations have a deadline.
  template <class Start>
  error_code await(const Start& start) {
    error_code result;
    start([&result](error_code error, auto... /*size*/) { result = error; });
    io_.restart();
    io_.run();
    return result;
  }

  asio::io_context io_{1};
  asio::ssl::context tls_{asio::ssl::context::tls_client};
  asio::ssl::stream<boost::beast::tcp_stream> stream_{io_, tls_};
  boost::beast::flat_buffer buffer_{kMaxBody};
};

HttpsClient::HttpsClient(Server server) : server_(std::move(server)) {}
HttpsClient::~HttpsClient() = default;

Result<std::string> HttpsClient::request(const std::string& path, const std::string& body,
                                         Clock::time_point deadline) {
  if (!path.starts_with('/') || std::ranges::any_of(path, [](char c) { return c <= ' '; })) {
    return fail(Errc::invalid_input,
                "a Redfish URI is invalid: it must be an absolute path without spaces or control "
                "characters");
  }
  constexpr unsigned kHttp11 = 11;
  http::request<http::string_body> request(body.empty() ? http::verb::get : http::verb::post, path,
                                           kHttp11, body);
  const bool is_ipv6 = server_.host.find(':') != std::string::npos;
  request.set(http::field::host,
              formatted("{}:{}", is_ipv6 ? "[" + server_.host + "]" : server_.host, server_.port));
  request.set(http::field::authorization, "Basic " + base64(server_.user + ":" + server_.password));
  request.set(http::field::accept, "application/json");
  request.set("OData-Version", "4.0");
  if (!body.empty()) {
    request.set(http::field::content_type, "application/json");
  }
  request.prepare_payload();
  http::response_parser<http::string_body> parser;
  parser.body_limit(kMaxBody);
  error_code error;
  if (!connection_) {
    connection_ = std::make_unique<Connection>();
    error = connection_->open(server_, deadline);
  }
  error = error ? error : connection_->exchange(request, parser, deadline);
  if (error || !parser.keep_alive()) {
    connection_.reset();
  }
  if (error) {
    return fail(Errc::unavailable, formatted("{}: {}", server_.host, error.message()));
  }
  if (http::to_status_class(parser.get().result_int()) != http::status_class::successful) {
    return fail(Errc::unavailable, formatted("the request for {} returned HTTP status {}", path,
                                             parser.get().result_int()));
  }
  return parser.release().body();
}

Result<Json> HttpsClient::get(const std::string& path, Clock::time_point deadline) {
  const Result<std::string> body = request(path, "", deadline);
  try {
    return body ? Result<Json>(parse_json(*body)) : Result<Json>(body.error());
  } catch (const Json::exception&) {
    return fail(Errc::invalid_input, path + " did not return valid JSON");
  }
}

Status HttpsClient::post(const std::string& path, const Json& body, Clock::time_point deadline) {
  const Result<std::string> answer = request(path, to_line(body), deadline);
  return answer ? Status(Done{}) : answer.error();
}

}  // namespace mainstay::redfish
