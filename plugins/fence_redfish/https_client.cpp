// SPDX-License-Identifier: Apache-2.0
#include "plugins/fence_redfish/https_client.h"

#include <openssl/evp.h>

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "core/base/format.h"
#include "core/http/client.h"

namespace mainstay::redfish {
namespace {

using power::Clock;

constexpr std::size_t kMaxBody = std::size_t{1} << 20U;

std::string base64(const std::string& text) {
  const std::vector<unsigned char> bytes(text.begin(), text.end());
  std::vector<unsigned char> encoded(4 * (bytes.size() / 3 + 1) + 1);
  const int size = EVP_EncodeBlock(encoded.data(), bytes.data(), static_cast<int>(bytes.size()));
  return {encoded.begin(), encoded.begin() + size};
}

}  // namespace

Status HttpsClient::reach(Clock::time_point deadline) {
  auto socket = http::Connection::open({server_.address, std::to_string(server_.port)}, deadline);
  if (!socket) {
    return socket.error();
  }
  socket_.emplace(std::move(*socket));
  return Done{};
}

Status HttpsClient::connect(Clock::time_point deadline) {
  const std::unique_ptr<SSL_CTX, void (*)(SSL_CTX*)> context(SSL_CTX_new(TLS_client_method()),
                                                             SSL_CTX_free);
  if (!context ||
      (server_.verifies_certificate && SSL_CTX_set_default_verify_paths(context.get()) != 1)) {
    return fail(Errc::unavailable, "cannot set up TLS");
  }
  if (Status reached = socket_ ? Done{} : reach(deadline); !reached) {
    return reached;
  }
  http::TlsConnection& tls = connection_.emplace(std::move(*socket_), *context);
  socket_.reset();
  if (server_.verifies_certificate) {
    SSL_set_verify(tls.ssl(), SSL_VERIFY_PEER, nullptr);
    X509_VERIFY_PARAM* const expected = SSL_get0_param(tls.ssl());
    if (X509_VERIFY_PARAM_set1_ip_asc(expected, server_.host.c_str()) != 1 &&
        X509_VERIFY_PARAM_set1_host(expected, server_.host.c_str(), 0) != 1) {
      return fail(Errc::unavailable, "cannot set up TLS");
    }
  }
  return tls.handshake(deadline);
}

Result<std::string> HttpsClient::request(const std::string& path, const std::string& body,
                                         Clock::time_point deadline) {
  if (!path.starts_with('/') || std::ranges::any_of(path, [](char c) { return c <= ' '; })) {
    return fail(Errc::invalid_input,
                "a Redfish URI is invalid: it must be an absolute path without spaces or control "
                "characters");
  }
  http::Request request{
      .method = body.empty() ? "GET" : "POST",
      .host = http::host_header(server_.host, std::to_string(server_.port)),
      .path = path,
      .headers = {{"Authorization", "Basic " + base64(server_.user + ":" + server_.password)},
                  {"Accept", "application/json"},
                  {"OData-Version", "4.0"}},
      .body = body,
      .keeps_connection = true};
  if (!body.empty()) {
    request.headers.emplace_back("Content-Type", "application/json");
  }
  const Status connected = connection_ ? Done{} : connect(deadline);
  Result<http::Response> response =
      connected ? http::exchange(*connection_, request, kMaxBody, deadline) : connected.error();
  if (!response || !response->keeps_connection) {
    connection_.reset();
  }
  if (!response) {
    return fail(Errc::unavailable, formatted("{}: {}", server_.host, response.error().context));
  }
  if (response->status / 100 != 2) {
    return fail(response->status == 401 ? Errc::permission_denied : Errc::unavailable,
                formatted("the request for {} returned HTTP status {}{}", path, response->status,
                          response->status == 401
                              ? ": the login was refused. Check the user name and the password"
                              : ""));
  }
  return std::move(response->body);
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
