// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/host_client.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "core/api/transport/connections.h"
#include "core/api/transport/http.h"
#include "core/api/transport/openssl.h"
#include "core/api/transport/tokens.h"
#include "core/base/format.h"

namespace mainstay::api {
namespace {

constexpr std::size_t kLongestResponse = 16UL << 20U;

constexpr const char* kNoGate = "what answers on its port is no mainstay-gate";

using TlsConnection = std::unique_ptr<SSL, Freed<&SSL_free>>;

Result<Context> client_context(const HostKey& own) {
  auto context = context_of(own.pem, TLS_client_method());
  if (!context) {
    return within("this host's key cannot be used", context.error());
  }
  const std::string protocol =
      static_cast<char>(std::string_view(kHostProtocol).size()) + std::string(kHostProtocol);
  SSL_CTX_set_alpn_protos(context->get(),
                          reinterpret_cast<const unsigned char*>(protocol.data()),  // NOLINT: bytes
                          static_cast<unsigned>(protocol.size()));
  return context;
}

std::string http_text(const HostRequest& request) {
  return formatted(
      "POST {} HTTP/1.1\r\nHost: {}\r\nContent-Type: application/json\r\nContent-Length: {}\r\n"
      "Connection: close\r\n\r\n{}",
      request.path, request.host, request.body.size(), request.body);
}

/// One request from the connection to the response; it never waits.
class Conversation {
 public:
  Conversation(const HostRequest& request, SSL_CTX* tls, Result<UniqueFd> socket)
      : request_(request) {
    if (!socket) {
      response_.error = socket.error();
      finished_ = true;
      return;
    }
    socket_ = std::move(*socket);
    connection_.reset(SSL_new(tls));
    SSL_set_fd(connection_.get(), socket_.get());
  }

  bool finished() const { return finished_; }
  pollfd wanted() const { return {socket_.get(), events_, 0}; }

  void advance() {
    if (!known_ && !shake_hands()) {
      return;
    }
    if (!unsent_.empty() && !send()) {
      return;
    }
    receive();
  }

  void give_up(const std::string& why) { fail_with(Errc::timed_out, why); }
  HostResponse take() { return std::move(response_); }

 private:
  void fail_with(Errc code, const std::string& why) {
    response_.error = fail(code, request_.host + ": " + why);
    finished_ = true;
  }

  /// What a call of the library that did not succeed waits for. False: for nothing.
  bool must_wait(int result) {
    const int reason = SSL_get_error(connection_.get(), result);
    events_ = reason == SSL_ERROR_WANT_WRITE ? POLLOUT : POLLIN;
    return reason == SSL_ERROR_WANT_WRITE || reason == SSL_ERROR_WANT_READ;
  }

  bool shake_hands() {
    ERR_clear_error();
    if (const int result = SSL_connect(connection_.get()); result != 1) {
      if (!must_wait(result)) {
        fail_with(Errc::unsupported, kNoGate);
      }
      return false;
    }
    const unsigned char* protocol = nullptr;
    unsigned size = 0;
    SSL_get0_alpn_selected(connection_.get(), &protocol, &size);
    if (size == 0) {
      fail_with(Errc::unsupported, kNoGate);
      return false;
    }
    const Certificate shown(SSL_get1_peer_certificate(connection_.get()));
    response_.key = digest_of_key(shown.get());
    if (!request_.keys.empty() && std::find(request_.keys.begin(), request_.keys.end(),
                                            response_.key) == request_.keys.end()) {
      fail_with(
          Errc::conflict,
          formatted("another key than the known one; nothing was sent. Known: {}, now: {}. If "
                    "it was installed anew: mainstay host auth {} --replace",
                    key_text(request_.keys.front()), key_text(response_.key), request_.host));
      return false;
    }
    known_ = true;
    unsent_ = request_.body.empty() ? "" : http_text(request_);
    finished_ = unsent_.empty();
    return !finished_;
  }

  bool send() {
    while (!unsent_.empty()) {
      ERR_clear_error();
      const int sent =
          SSL_write(connection_.get(), unsent_.data(), static_cast<int>(unsent_.size()));
      if (sent <= 0) {
        if (!must_wait(sent)) {
          fail_with(Errc::unavailable, "the connection broke");
        }
        return false;
      }
      unsent_.erase(0, static_cast<std::size_t>(sent));
    }
    return true;
  }

  void receive() {
    std::array<char, 16384> block{};
    while (true) {
      ERR_clear_error();
      const int got = SSL_read(connection_.get(), block.data(), static_cast<int>(block.size()));
      if (got > 0 && received_.size() < kLongestResponse) {
        received_.append(block.data(), static_cast<std::size_t>(got));
      } else if (got > 0) {
        fail_with(Errc::limit_exceeded, "the response is too long");
        return;
      } else if (must_wait(got)) {
        return;
      } else {
        read_response(SSL_get_error(connection_.get(), got) == SSL_ERROR_ZERO_RETURN);
        return;
      }
    }
  }

  void read_response(bool whole) {
    auto response = parse_response(received_);
    if (!whole || !response) {
      fail_with(Errc::unavailable, "the connection broke before the response was whole");
      return;
    }
    response_.status = response->status;
    response_.body = std::move(response->body);
    finished_ = true;
  }

  const HostRequest& request_;
  UniqueFd socket_;
  TlsConnection connection_;
  short events_ = POLLOUT;
  bool known_ = false;
  std::string unsent_;
  std::string received_;
  HostResponse response_;
  bool finished_ = false;
};

UniqueFd alarm_after(Duration delay) {
  UniqueFd timer(::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC));
  itimerspec due{};
  due.it_value.tv_sec = static_cast<time_t>(delay.count() / 1000);
  due.it_value.tv_nsec = static_cast<long>(delay.count() % 1000) * 1'000'000;
  ::timerfd_settime(timer.get(), 0, &due, nullptr);
  return timer;
}

using Conversations = std::vector<std::unique_ptr<Conversation>>;

/// `end`: readable when the time is over.
void wait_for_all(const Conversations& all, int end) {
  while (true) {
    std::vector<pollfd> watched = {{end, POLLIN, 0}};
    std::vector<Conversation*> who;
    for (const auto& each : all) {
      if (!each->finished()) {
        watched.push_back(each->wanted());
        who.push_back(each.get());
      }
    }
    if (who.empty() || (::poll(watched.data(), watched.size(), -1) < 0 && errno != EINTR) ||
        watched[0].revents != 0) {
      return;
    }
    for (std::size_t i = 0; i < who.size(); ++i) {
      if (watched[i + 1].revents != 0) {
        who[i]->advance();
      }
    }
  }
}

}  // namespace

std::vector<HostResponse> ask_hosts(const std::vector<HostRequest>& requests, const HostKey& own,
                                    const HostPatience& patience) {
  const auto context = client_context(own);
  if (!context) {
    return std::vector<HostResponse>(requests.size(), HostResponse{.error = context.error()});
  }
  auto* const before = std::signal(SIGPIPE, SIG_IGN);  // a connection may break while we write
  std::vector<Result<UniqueFd>> sockets = connect_to(requests, patience.connect);
  Conversations all;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    all.push_back(
        std::make_unique<Conversation>(requests[i], context->get(), std::move(sockets[i])));
  }
  wait_for_all(all, alarm_after(patience.all).get());
  std::signal(SIGPIPE, before);
  std::vector<HostResponse> responses;
  for (const auto& each : all) {
    if (!each->finished()) {
      each->give_up(formatted("no response within {} s", patience.all.count() / 1000));
    }
    responses.push_back(each->take());
  }
  return responses;
}

}  // namespace mainstay::api
