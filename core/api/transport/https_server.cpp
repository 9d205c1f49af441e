// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/https_server.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http/read.hpp>

#include "core/api/transport/openssl.h"
#include "core/api/transport/request_parser.h"
#include "core/base/format.h"
#include "core/base/log.h"
#include "core/base/read_file.h"

namespace mainstay::api {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using boost::system::error_code;
using tcp = asio::ip::tcp;

constexpr std::chrono::milliseconds kAfterFailedAccept{100};
constexpr std::chrono::seconds kShutdownTimeout{5};
constexpr unsigned kNotModified = 304;
constexpr std::size_t kSlowestReader = 16UL * 1024;  // bytes a second

/// Whether a list of protocols as TLS writes it (a length in front of each name) has the hosts'.
bool offers_host_protocol(const unsigned char* list, std::size_t size) {
  const std::string_view wanted = kHostProtocol;
  const std::string_view text(reinterpret_cast<const char*>(list), size);  // NOLINT: bytes
  for (std::size_t at = 0; at < size; at += 1U + list[at]) {
    if (text.substr(at + 1, list[at]) == wanted) {
      return true;
    }
  }
  return false;
}

int choose_protocol(SSL* /*connection*/, const unsigned char** chosen, unsigned char* size,
                    const unsigned char* offered, unsigned offered_size, void* /*unused*/) {
  static constexpr std::string_view kHosts = "\x0fmainstay-host/1";
  static constexpr std::string_view kBrowsers = "\x08http/1.1";
  const std::string_view ours = offers_host_protocol(offered, offered_size) ? kHosts : kBrowsers;
  unsigned char* found = nullptr;
  const int result = SSL_select_next_proto(
      &found, size, reinterpret_cast<const unsigned char*>(ours.data()),  // NOLINT: bytes
      static_cast<unsigned>(ours.size()), offered, offered_size);
  *chosen = found;
  return result == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

/// Errors: Errc::corrupt.
Result<Context> server_context(std::string_view pem) {
  auto context = context_of(pem, TLS_server_method());
  if (context) {
    SSL_CTX_set_session_cache_mode(context->get(), SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context->get(), 0);
    SSL_CTX_set_alpn_select_cb(context->get(), choose_protocol, nullptr);
  }
  return context;
}

/// The certificate for browsers, which replaces the host's own. It follows changes of its file.
class BrowsersCertificate {
 public:
  std::string path;

  /// Null: there is none that can be used.
  SSL_CTX* context() {
    constexpr std::size_t kMaxSize = 64UL * 1024;
    if (std::string now = read_file(path, kMaxSize).value_or(""); now != pem_) {
      pem_ = std::move(now);
      auto made = server_context(pem_);
      if (!made && !pem_.empty()) {
        log(LogLevel::warning, "browser_certificate_unusable",
            "cannot use the custom web UI certificate; serving this host's self-signed certificate "
            "instead",
            {{"file", path}, {"why", made.error().context}});
      }
      context_ = made ? std::move(*made) : nullptr;
    }
    return context_.get();
  }

 private:
  std::string pem_;
  Context context_;
};

/// Before anything else is decided: browsers would bother people with a question for a certificate.
int on_client_hello(SSL* connection, int* /*alert*/, void* for_browsers) {
  const unsigned char* extension = nullptr;
  std::size_t size = 0;
  if (SSL_client_hello_get0_ext(connection, TLSEXT_TYPE_application_layer_protocol_negotiation,
                                &extension, &size) == 1 &&
      size > 2 && offers_host_protocol(extension + 2, size - 2)) {
    // The handshake accepts any key. The session checks whether it is known.
    SSL_set_verify(connection, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT,
                   [](int /*good*/, X509_STORE_CTX* /*chain*/) { return 1; });
  } else if (SSL_CTX* const other = static_cast<BrowsersCertificate*>(for_browsers)->context()) {
    SSL_set_SSL_CTX(connection, other);
  }
  return SSL_CLIENT_HELLO_SUCCESS;
}

std::string address_text(const tcp::socket& socket) {
  error_code failure;
  const asio::ip::address address = socket.remote_endpoint(failure).address();
  if (address.is_v6() && address.to_v6().is_v4_mapped()) {
    return asio::ip::make_address_v4(asio::ip::v4_mapped, address.to_v6()).to_string();
  }
  return address.to_string();
}

std::string head_of(const HttpResponse& response) {
  std::string text = formatted(
      "HTTP/1.1 {} {}\r\n", response.status,
      std::string(view_of(http::obsolete_reason(static_cast<http::status>(response.status)))));
  for (const auto& [name, value] : response.fields) {
    text.append(name).append(": ").append(value).append("\r\n");
  }
  return text;
}

}  // namespace

struct HttpsServer::State {
  State(asio::io_context& loop, Handler handle)
      : io(loop), handler(std::move(handle)), acceptor(loop), retry(loop) {}

  asio::io_context& io;
  Handler handler;
  BrowsersCertificate for_browsers;
  asio::ssl::context tls{asio::ssl::context::tls_server};
  tcp::acceptor acceptor;
  asio::steady_timer retry;
  std::uint64_t next = 0;
  std::map<std::uint64_t, std::shared_ptr<Connection>> connections;  // the oldest first

  void accept(const std::shared_ptr<State>& self);
  void admit(const std::shared_ptr<State>& self, tcp::socket socket);
  bool make_room(const std::string& address);
};

class HttpsServer::Connection final : public Exchange,
                                      public std::enable_shared_from_this<Connection> {
 public:
  Connection(const std::shared_ptr<State>& server, std::uint64_t id, tcp::socket socket)
      : server_(server),
        id_(id),
        address_(address_text(socket)),
        stream_(boost::beast::tcp_stream(std::move(socket)), server->tls) {}

  const std::string& address() const { return address_; }
  /// No complete request has arrived yet.
  bool is_waiting() const { return waiting_; }

  void start() {
    socket().expires_after(kHeadTimeout);
    stream_.async_handshake(asio::ssl::stream_base::server,
                            [self = shared_from_this()](const error_code& failure) {
                              if (failure) {
                                self->end();
                              } else {
                                self->greet();
                              }
                            });
  }

  void end() {
    open_ = false;
    socket().close();
    if (const auto server = server_.lock()) {
      server->connections.erase(id_);
    }
  }

  void answer(const HttpResponse& response) override {
    const bool last = !keep_alive_;
    std::string text = head_of(response);
    if (response.status != kNotModified) {
      text += formatted("Content-Length: {}\r\n", response.body.size());
    }
    text += last ? "Connection: close\r\n\r\n" : "\r\n";
    if (!without_body_) {
      text += response.body;
    }
    write(std::move(text), [self = shared_from_this(), last] {
      if (last) {
        self->shut_down_tls();
      } else {
        self->read_request();
      }
    });
  }

  void begin(const HttpResponse& head) override {
    // Any input from the peer, or its close, ends the stream. This read has no timeout, so it
    // begins before write() sets one.
    buffer_.clear();
    stream_.async_read_some(
        buffer_.prepare(1),
        [self = shared_from_this()](const error_code&, std::size_t) { self->end(); });
    write(head_of(head) + "Connection: close\r\n\r\n" + head.body,
          [self = shared_from_this()] { self->send_unsent(); });
  }

  void send(const std::string& piece) override {
    if (!open_) {
      return;
    }
    unsent_ += piece;
    if (unsent_.size() > kMaxUnsent) {
      end();
    } else if (!writing_) {
      send_unsent();
    }
  }

  bool is_open() const override { return open_; }

 private:
  boost::beast::tcp_stream& socket() { return stream_.next_layer(); }

  void greet() {
    if (X509* const certificate = SSL_get1_peer_certificate(stream_.native_handle())) {
      host_key_ = digest_of_key(certificate);
      X509_free(certificate);
    }
    read_request();
  }

  void read_request() {
    waiting_ = true;
    parser_.emplace(kMaxHead, kMaxBody);
    socket().expires_after(kHeadTimeout);
    http::async_read_header(stream_, buffer_, *parser_,
                            [self = shared_from_this()](const error_code& failure, std::size_t) {
                              if (failure) {
                                self->refuse(failure);
                              } else {
                                self->read_body();
                              }
                            });
  }

  void read_body() {
    socket().expires_after(kBodyTimeout);
    http::async_read(stream_, buffer_, *parser_,
                     [self = shared_from_this()](const error_code& failure, std::size_t) {
                       if (failure) {
                         self->refuse(failure);
                       } else {
                         self->hand_on();
                       }
                     });
  }

  void hand_on() {
    const auto server = server_.lock();
    if (!server || !open_) {
      return;
    }
    waiting_ = false;
    socket().expires_never();
    keep_alive_ = parser_->get().keep_alive();
    HttpRequest request = values_of(parser_->release());
    request.from = address_;
    request.host_key = host_key_;
    without_body_ = request.method == "HEAD";
    server->handler(request, shared_from_this());
  }

  void refuse(const error_code& failure) {
    const unsigned status = status_of(failure);
    if (status == 0) {
      end();
      return;
    }
    keep_alive_ = false;
    answer({.status = status,
            .fields = {{"Content-Type", "text/plain; charset=utf-8"}},
            .body = formatted("Invalid or oversized request. The limits are {} bytes of headers "
                              "and {} bytes of body.\n",
                              kMaxHead, kMaxBody)});
  }

  void write(std::string text, std::function<void()> then) {
    if (!open_) {
      return;
    }
    writing_ = true;
    out_ = std::move(text);
    socket().expires_after(kBodyTimeout + std::chrono::seconds(out_.size() / kSlowestReader));
    asio::async_write(stream_, asio::buffer(out_),
                      [self = shared_from_this(), then = std::move(then)](const error_code& failure,
                                                                          std::size_t) {
                        self->writing_ = false;
                        if (failure) {
                          self->end();
                        } else if (self->open_) {
                          then();
                        }
                      });
  }

  void send_unsent() {
    socket().expires_never();
    if (!unsent_.empty()) {
      write(std::exchange(unsent_, {}), [self = shared_from_this()] { self->send_unsent(); });
    }
  }

  void shut_down_tls() {
    socket().expires_after(kShutdownTimeout);
    stream_.async_shutdown([self = shared_from_this()](const error_code&) {
      error_code ignored;
      self->socket().socket().shutdown(tcp::socket::shutdown_send, ignored);
      self->ignore_the_rest();
    });
  }

  /// To close while the other end still sends would take the answer from it.
  void ignore_the_rest() {
    buffer_.clear();
    socket().async_read_some(buffer_.prepare(kMaxHead),
                             [self = shared_from_this()](const error_code& failure, std::size_t) {
                               if (failure) {
                                 self->end();
                               } else {
                                 self->ignore_the_rest();
                               }
                             });
  }

  std::weak_ptr<State> server_;
  std::uint64_t id_;
  std::string address_;
  asio::ssl::stream<boost::beast::tcp_stream> stream_;
  std::string host_key_;
  boost::beast::flat_buffer buffer_{64UL * 1024};
  std::optional<RequestParser> parser_;
  std::string out_;
  std::string unsent_;
  bool waiting_ = true;
  bool writing_ = false;
  bool open_ = true;
  bool keep_alive_ = false;
  bool without_body_ = false;
};

/// False: all are being served.
bool HttpsServer::State::make_room(const std::string& address) {
  const auto same = std::count_if(connections.begin(), connections.end(), [&](const auto& each) {
    return each.second->address() == address;
  });
  const bool crowded = static_cast<std::size_t>(same) >= kMaxOfOneAddress;
  if (!crowded && connections.size() < kMaxConnections) {
    return true;
  }
  const auto idle = std::find_if(connections.begin(), connections.end(), [&](const auto& each) {
    return each.second->is_waiting() && (!crowded || each.second->address() == address);
  });
  if (idle == connections.end()) {
    return false;
  }
  const std::shared_ptr<Connection> leaving = idle->second;
  leaving->end();
  return true;
}

void HttpsServer::State::admit(const std::shared_ptr<State>& self, tcp::socket socket) {
  if (!make_room(address_text(socket))) {
    return;
  }
  // A phone that has left its network does not close the connection.
  const unsigned timeout = std::chrono::milliseconds(kBodyTimeout).count();
  ::setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT, &timeout, sizeof timeout);
  const std::uint64_t id = next++;
  const auto connection = std::make_shared<Connection>(self, id, std::move(socket));
  connections[id] = connection;
  connection->start();
}

void HttpsServer::State::accept(const std::shared_ptr<State>& self) {
  acceptor.async_accept(
      [weak = std::weak_ptr(self)](const error_code& failure, tcp::socket socket) {
        const auto state = weak.lock();
        if (!state || !state->acceptor.is_open()) {
          return;
        }
        if (!failure) {
          state->admit(state, std::move(socket));
          state->accept(state);
          return;
        }
        state->retry.expires_after(kAfterFailedAccept);
        state->retry.async_wait([weak](const error_code& stopped) {
          const auto later = weak.lock();
          if (later && !stopped) {
            later->accept(later);
          }
        });
      });
}

HttpsServer::HttpsServer(asio::io_context& io, Handler handler)
    : state_(std::make_shared<State>(io, std::move(handler))) {}

HttpsServer::~HttpsServer() {
  error_code ignored;
  state_->acceptor.close(ignored);
  for (const auto connections = state_->connections; const auto& [id, connection] : connections) {
    connection->end();
  }
}

Status HttpsServer::listen(const HostKey& key, UniqueFd socket, std::string for_browsers) {
  auto context = server_context(key.pem);
  if (!context) {
    return within("cannot use this host's key", context.error());
  }
  state_->for_browsers.path = std::move(for_browsers);
  SSL_CTX_set_client_hello_cb(context->get(), on_client_hello, &state_->for_browsers);
  state_->tls = asio::ssl::context(context->release());
  sockaddr_storage address{};
  socklen_t size = sizeof address;
  ::getsockname(socket.get(), reinterpret_cast<sockaddr*>(&address), &size);  // NOLINT: the API's
  error_code failure;
  state_->acceptor.assign(address.ss_family == AF_INET6 ? tcp::v6() : tcp::v4(), socket.get(),
                          failure);
  if (failure) {
    return fail_errno("cannot listen on the API socket", failure.value());
  }
  socket.release();
  state_->accept(state_);
  return Done{};
}

std::size_t HttpsServer::connections() const {
  return state_->connections.size();
}

}  // namespace mainstay::api
