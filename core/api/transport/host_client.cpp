// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/host_client.h"

#include <openssl/ssl.h>

#include <algorithm>
#include <chrono>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "core/api/transport/connections.h"
#include "core/api/transport/http.h"
#include "core/api/transport/openssl.h"
#include "core/api/transport/tokens.h"
#include "core/base/format.h"
#include "core/http/client.h"
#include "core/http/tls_connection.h"

namespace mainstay::api {
namespace {

constexpr std::size_t kMaxResponse = 16UL << 20U;

constexpr const char* kNoGate =
    "the service on the API port is not a mainstay API server (mainstay-gate)";

Result<Context> client_context(const HostKey& own) {
  auto context = context_of(own.pem, TLS_client_method());
  if (!context) {
    return within("cannot use this host's key", context.error());
  }
  const std::string protocol =
      static_cast<char>(std::string_view(kHostProtocol).size()) + std::string(kHostProtocol);
  SSL_CTX_set_alpn_protos(context->get(),
                          reinterpret_cast<const unsigned char*>(protocol.data()),  // NOLINT: bytes
                          static_cast<unsigned>(protocol.size()));
  return context;
}

/// Sets the key of the response.
Status check_peer(SSL* ssl, const HostRequest& request, HostResponse& response) {
  const unsigned char* protocol = nullptr;
  unsigned size = 0;
  SSL_get0_alpn_selected(ssl, &protocol, &size);
  if (size == 0) {
    return fail(Errc::unsupported, kNoGate);
  }
  const Certificate shown(SSL_get1_peer_certificate(ssl));
  response.key = digest_of_key(shown.get());
  if (!request.keys.empty() && std::ranges::count(request.keys, response.key) == 0) {
    return fail(
        Errc::conflict,
        formatted(
            "the host key has changed, so the request was not sent. Known key: {}, received key: "
            "{}. If the host was reinstalled, run: mainstay host auth {} --replace",
            key_text(request.keys.front()), key_text(response.key), request.host));
  }
  return Done{};
}

/// One request over one connection. Nothing is sent before the host has shown a known key.
Status query_host(http::TlsConnection& tls, const HostRequest& request, Duration timeout,
                  HostResponse& response) {
  const http::Deadline deadline = std::chrono::steady_clock::now() + timeout;
  const auto failure = [timeout](const Error& error, Errc code, const char* why) {
    return error.code == Errc::timed_out
               ? fail(Errc::timed_out, formatted("no response within {} s", timeout.count() / 1000))
               : fail(code, why);
  };
  if (const Status secured = tls.handshake(deadline); !secured) {
    return failure(secured.error(), Errc::unsupported, kNoGate);
  }
  if (Status trusted = check_peer(tls.ssl(), request, response); !trusted || request.body.empty()) {
    return trusted;
  }
  const http::Request message{.method = "POST",
                              .host = request.host,
                              .path = request.path,
                              .headers = {{"Content-Type", "application/json"}},
                              .body = request.body};
  if (const Status sent = http::send(tls, message, deadline); !sent) {
    return failure(sent.error(), Errc::unavailable,
                   "the connection was lost while sending the request");
  }
  Result<http::Response> answer = http::receive(tls, message, kMaxResponse, deadline);
  if (!answer) {
    return answer.error().code == Errc::limit_exceeded
               ? fail(Errc::limit_exceeded, "the response exceeds the size limit")
               : failure(answer.error(), Errc::unavailable,
                         "the connection was lost before the response was complete");
  }
  response.status = answer->status;
  response.body = std::move(answer->body);
  return Done{};
}

}  // namespace

std::vector<HostResponse> query_hosts(const std::vector<HostRequest>& requests, const HostKey& own,
                                      const HostTimeouts& timeout) {
  auto context = client_context(own);
  if (!context) {
    return std::vector<HostResponse>(requests.size(), HostResponse{.error = context.error()});
  }
  std::vector<Result<UniqueFd>> sockets = connect_to(requests, timeout.connect);
  std::vector<HostResponse> responses(requests.size());
  std::vector<std::jthread> exchanges;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    if (!sockets[i]) {
      responses[i].error = sockets[i].error();
      continue;
    }
    exchanges.emplace_back([&, i] {
      http::TlsConnection tls(http::Connection(std::move(*sockets[i])), **context);
      if (const Status done = query_host(tls, requests[i], timeout.all, responses[i]); !done) {
        responses[i].error = within(requests[i].host, done.error());
      }
    });
  }
  exchanges.clear();  // This waits for them.
  return responses;
}

}  // namespace mainstay::api
