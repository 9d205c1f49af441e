// SPDX-License-Identifier: Apache-2.0
// Frames over TLS 1.3 with a pre-shared key, for an event loop.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include <boost/asio/ip/tcp.hpp>

#include "core/base/time.h"
#include "core/controller/wire/remote_messages.h"
#include "core/remote_key/remote_key.h"

struct ssl_st;

namespace mainstay::remote {

/// Threading: reactor only. It lives while it is open. No handler is called from inside send() or
/// close(), or after close() or on_end.
class TlsLink : public std::enable_shared_from_this<TlsLink> {
 public:
  using Socket = boost::asio::ip::tcp::socket;
  struct Handlers {
    std::function<void(std::string_view frame)> on_frame;
    std::function<void(controller::LinkFault fault, const std::string& reason)> on_end;
  };
  using KeyLookup = std::function<Result<remote_key::Key>(const std::string& node)>;

  /// A larger frame than `max_frame` from the peer ends the link.
  TlsLink(Socket socket, std::size_t max_frame, Handlers handlers);

  /// For connecting it before the handshake.
  Socket& socket() { return socket_; }
  /// Begins the handshake as the client. The identity is the key's node name.
  void connect(remote_key::Key key);
  /// Begins the handshake as the server.
  void accept(KeyLookup lookup);

  /// Queues a frame, also before the handshake. The link ends if too much is queued.
  void send(std::string_view frame);
  /// Writes as much of the queue as the socket accepts immediately, and closes it.
  void close();

  bool is_established() const { return is_established_; }
  const std::string& identity() const { return key_.node; }
  /// Adds `elapsed` to the time since the last authenticated data, and returns the sum. The caller
  /// counts its own ticks, so that its own stall is not taken for the peer's silence.
  Duration add_silence(Duration elapsed) { return silence_ += elapsed; }
  void reset_silence() { silence_ = {}; }

 private:
  static unsigned client_key(ssl_st* ssl, const char* hint, char* identity, unsigned max_identity,
                             unsigned char* key, unsigned max_key);
  static unsigned server_key(ssl_st* ssl, const char* identity, unsigned char* key,
                             unsigned max_key);

  void begin();
  void pump_later();
  void pump();
  void write();
  void read();
  void deliver();
  void await_or_fail(int result);
  void fail_handshake(int error, int error_number);
  void fail(controller::LinkFault fault, const std::string& reason);

  Socket socket_;
  std::size_t max_frame_;
  Handlers handlers_;
  std::unique_ptr<ssl_st, void (*)(ssl_st*)> ssl_;
  KeyLookup lookup_;  ///< only on the server
  remote_key::Key key_;
  std::string lookup_error_;
  std::string in_;
  std::string out_;
  std::size_t written_ = 0;  ///< of out_
  Duration silence_{0};
  bool is_open_ = true;
  bool is_established_ = false;
  bool has_overflowed_ = false;
  bool is_posted_ = false;
  bool awaits_read_ = false;
  bool awaits_write_ = false;
};

}  // namespace mainstay::remote
