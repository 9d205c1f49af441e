// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/host_client.h"

#include <openssl/ssl.h>

#include <algorithm>
#include <list>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/beast/http/write.hpp>

#include "core/api/transport/connections.h"
#include "core/api/transport/http.h"
#include "core/api/transport/openssl.h"
#include "core/api/transport/tokens.h"
#include "core/base/format.h"

namespace mainstay::api {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using boost::system::error_code;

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

/// One request over one connection. Nothing is sent before the host has shown a known key.
class Exchange {
 public:
  Exchange(asio::io_context& io, asio::ssl::context& tls, const HostRequest& request)
      : request_(request), stream_(io, tls) {}

  void start(Result<UniqueFd> socket) {
    if (!socket) {
      response_.error = socket.error();
      finished_ = true;
      return;
    }
    // The protocol matters only for opening a socket, so this also serves for IPv6.
    stream_.next_layer().assign(asio::ip::tcp::v4(), socket->release());
    stream_.async_handshake(asio::ssl::stream_base::client, [this](const error_code& failure) {
      if (is_trusted(failure)) {
        send();
      }
    });
  }

  HostResponse take_response(Duration waited) {
    if (!finished_) {
      fail_with(Errc::timed_out, formatted("no response within {} s", waited.count() / 1000));
    }
    return std::move(response_);
  }

 private:
  void fail_with(Errc code, const std::string& why) {
    response_.error = fail(code, request_.host + ": " + why);
    finished_ = true;
  }

  bool is_trusted(const error_code& handshake) {
    const unsigned char* protocol = nullptr;
    unsigned size = 0;
    SSL_get0_alpn_selected(stream_.native_handle(), &protocol, &size);
    if (handshake || size == 0) {
      fail_with(Errc::unsupported, kNoGate);
      return false;
    }
    const Certificate shown(SSL_get1_peer_certificate(stream_.native_handle()));
    response_.key = digest_of_key(shown.get());
    if (!request_.keys.empty() && std::ranges::count(request_.keys, response_.key) == 0) {
      fail_with(
          Errc::conflict,
          formatted(
              "the host key has changed, so the request was not sent. Known key: {}, received key: "
              "{}. If the host was reinstalled, run: mainstay host auth {} --replace",
              key_text(request_.keys.front()), key_text(response_.key), request_.host));
      return false;
    }
    return true;
  }

  void send() {
    if (request_.body.empty()) {
      finished_ = true;
      return;
    }
    message_ = {http::verb::post, request_.path, 11, request_.body};
    message_.set(http::field::host, request_.host);
    message_.set(http::field::content_type, "application/json");
    message_.keep_alive(false);
    message_.prepare_payload();
    http::async_write(stream_, message_, [this](const error_code& failure, std::size_t) {
      if (failure) {
        fail_with(Errc::unavailable, "the connection was lost while sending the request");
      } else {
        receive();
      }
    });
  }

  void receive() {
    parser_.body_limit(kMaxResponse);
    buffer_.reserve(std::size_t{16} << 10U);  // Beast otherwise reads 512 bytes at a time
    http::async_read(stream_, buffer_, parser_, [this](const error_code& failure, std::size_t) {
      if (failure == http::error::body_limit) {
        fail_with(Errc::limit_exceeded, "the response exceeds the size limit");
      } else if (failure) {
        fail_with(Errc::unavailable, "the connection was lost before the response was complete");
      } else {
        response_.status = parser_.get().result_int();
        response_.body = std::move(parser_.get().body());
        finished_ = true;
      }
    });
  }

  const HostRequest& request_;
  asio::ssl::stream<asio::ip::tcp::socket> stream_;
  http::request<http::string_body> message_;
  boost::beast::flat_buffer buffer_;
  http::response_parser<http::string_body> parser_;
  HostResponse response_;
  bool finished_ = false;
};

}  // namespace

std::vector<HostResponse> ask_hosts(const std::vector<HostRequest>& requests, const HostKey& own,
                                    const HostTimeouts& timeout) {
  auto context = client_context(own);
  if (!context) {
    return std::vector<HostResponse>(requests.size(), HostResponse{.error = context.error()});
  }
  std::vector<Result<UniqueFd>> sockets = connect_to(requests, timeout.connect);
  asio::io_context io;
  asio::ssl::context tls(context->release());
  std::list<Exchange> exchanges;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    exchanges.emplace_back(io, tls, requests[i]).start(std::move(sockets[i]));
  }
  io.run_for(timeout.all);
  std::vector<HostResponse> responses;
  for (Exchange& exchange : exchanges) {
    responses.push_back(exchange.take_response(timeout.all));
  }
  return responses;
}

}  // namespace mainstay::api
