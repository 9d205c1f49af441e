// SPDX-License-Identifier: Apache-2.0
// OpenSSL works on the socket directly. Asio's stream would keep 68 KiB of buffers for each link.
#include "core/remote/tls_link.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <array>

#include <boost/asio/post.hpp>

#include "core/base/format.h"
#include "core/ipc/protocol.h"

namespace mainstay::remote {

using controller::LinkFault;

namespace {

constexpr std::size_t kRecordSize = 16'384;
constexpr int kRecordsPerTurn = 16;  ///< so that one peer cannot occupy the loop

/// It trusts no certificate and has none, so only a pre-shared key completes a handshake.
SSL_CTX* make_context() {
  SSL_CTX* context = SSL_CTX_new(TLS_method());
  if (context != nullptr) {
    SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);
    SSL_CTX_set_ciphersuites(context, "TLS_AES_128_GCM_SHA256");
    SSL_CTX_set_num_tickets(context, 0);
    SSL_CTX_clear_options(context, SSL_OP_ALLOW_NO_DHE_KEX);
    SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
                                  SSL_MODE_RELEASE_BUFFERS);
  }
  return context;
}

unsigned copy_key(const remote_key::Key& from, unsigned char* to, unsigned room) {
  if (from.bytes.size() > room) {
    return 0;
  }
  std::copy(from.bytes.begin(), from.bytes.end(), to);
  return static_cast<unsigned>(from.bytes.size());
}

}  // namespace

TlsLink::TlsLink(Socket socket, std::size_t max_frame, Handlers handlers)
    : socket_(std::move(socket)),
      max_frame_(max_frame),
      handlers_(std::move(handlers)),
      ssl_(nullptr, SSL_free) {}

unsigned TlsLink::client_key(SSL* ssl, const char*, char* identity, unsigned max_identity,
                             unsigned char* key, unsigned max_key) {
  const remote_key::Key& own = static_cast<TlsLink*>(SSL_get_ex_data(ssl, 0))->key_;
  if (own.node.size() >= max_identity) {
    return 0;
  }
  std::copy_n(own.node.c_str(), own.node.size() + 1, identity);
  return copy_key(own, key, max_key);
}

unsigned TlsLink::server_key(SSL* ssl, const char* identity, unsigned char* key, unsigned max_key) {
  TlsLink& self = *static_cast<TlsLink*>(SSL_get_ex_data(ssl, 0));
  const Result<remote_key::Key> found = self.lookup_(identity);
  if (!found) {
    self.lookup_error_ = found.error().context;
    return 0;
  }
  self.key_ = *found;
  return copy_key(self.key_, key, max_key);
}

void TlsLink::connect(remote_key::Key key) {
  key_ = std::move(key);
  begin();
}

void TlsLink::accept(KeyLookup lookup) {
  lookup_ = std::move(lookup);
  begin();
}

void TlsLink::begin() {
  static const std::unique_ptr<SSL_CTX, void (*)(SSL_CTX*)> context(make_context(), SSL_CTX_free);
  boost::system::error_code error;
  socket_.set_option(boost::asio::ip::tcp::no_delay(true), error);
  socket_.non_blocking(true, error);
  ssl_.reset(context ? SSL_new(context.get()) : nullptr);
  if (error || !ssl_ || SSL_set_fd(ssl_.get(), socket_.native_handle()) != 1) {
    fail(LinkFault::closed, "cannot set up TLS. Check the configuration of OpenSSL");
    return;
  }
  SSL_set_ex_data(ssl_.get(), 0, this);
  if (lookup_) {
    SSL_set_psk_server_callback(ssl_.get(), server_key);
    SSL_set_accept_state(ssl_.get());
  } else {
    SSL_set_verify(ssl_.get(), SSL_VERIFY_PEER, nullptr);
    SSL_set_psk_client_callback(ssl_.get(), client_key);
    SSL_set_connect_state(ssl_.get());
  }
  silence_ = {};
  pump_later();
}

void TlsLink::send(std::string_view frame) {
  has_overflowed_ = has_overflowed_ || out_.size() + frame.size() > ipc::kMaxFrame;
  if (!has_overflowed_) {
    out_ += ipc::frame(frame);
  }
  pump_later();
}

void TlsLink::pump_later() {
  if (ssl_ && !std::exchange(is_posted_, true)) {
    boost::asio::post(socket_.get_executor(), [self = shared_from_this()] {
      self->is_posted_ = false;
      self->pump();
    });
  }
}

void TlsLink::pump() {
  if (has_overflowed_) {
    fail(LinkFault::silent, "the peer does not read its messages");
  }
  if (is_open_ && !is_established_) {
    ERR_clear_error();
    if (const int result = SSL_do_handshake(ssl_.get()); result != 1) {
      await_or_fail(result);
      return;
    }
    // A system configuration of OpenSSL could add certificates or trusted authorities.
    is_established_ = SSL_session_reused(ssl_.get()) == 1;
    if (!is_established_) {
      fail_handshake(SSL_ERROR_SSL, 0);
    }
  }
  read();  // First, so that the last frames of a peer that has closed the link are delivered.
  if (is_open_) {
    write();
  }
}

void TlsLink::write() {
  while (written_ < out_.size()) {
    std::size_t count = 0;
    ERR_clear_error();
    if (SSL_write_ex(ssl_.get(), &out_[written_], out_.size() - written_, &count) != 1) {
      await_or_fail(0);
      return;
    }
    written_ += count;
  }
  std::string().swap(out_);
  written_ = 0;
}

void TlsLink::read() {
  std::array<char, kRecordSize>
      record;  // NOLINT(cppcoreguidelines-pro-type-member-init): it is written first
  for (int turn = 0; is_open_; ++turn) {
    if (turn == kRecordsPerTurn) {
      pump_later();
      return;
    }
    std::size_t count = 0;
    ERR_clear_error();
    if (SSL_read_ex(ssl_.get(), record.data(), record.size(), &count) != 1) {
      await_or_fail(0);
      return;
    }
    silence_ = {};
    in_.append(record.data(), count);
    deliver();
  }
}

void TlsLink::deliver() {
  std::string_view rest = in_;
  while (is_open_ && rest.size() >= ipc::kFrameHeaderSize) {
    const std::size_t size = ipc::frame_length(rest.substr(0, ipc::kFrameHeaderSize));
    if (size > max_frame_) {
      fail(LinkFault::rejected,
           formatted("the peer sent a message of {} bytes, which exceeds the limit of {}", size,
                     max_frame_));
    }
    if (!is_open_ || rest.size() - ipc::kFrameHeaderSize < size) {
      break;
    }
    handlers_.on_frame(rest.substr(ipc::kFrameHeaderSize, size));
    rest.remove_prefix(ipc::kFrameHeaderSize + size);
  }
  if (rest.size() < in_.size()) {
    std::string(rest).swap(in_);
  }
}

void TlsLink::await_or_fail(int result) {
  const int error_number = errno;
  const int error = SSL_get_error(ssl_.get(), result);
  if (error != SSL_ERROR_WANT_READ && error != SSL_ERROR_WANT_WRITE) {
    is_established_ ? fail(LinkFault::closed, "the peer closed the connection")
                    : fail_handshake(error, error_number);
    return;
  }
  const bool reads = error == SSL_ERROR_WANT_READ;
  bool& awaits = reads ? awaits_read_ : awaits_write_;
  if (!std::exchange(awaits, true)) {
    socket_.async_wait(reads ? Socket::wait_read : Socket::wait_write,
                       [self = shared_from_this(), &awaits](const boost::system::error_code&) {
                         awaits = false;
                         self->pump();
                       });
  }
}

/// mainstay-remoted sends an alert for every refusal. Pacemaker's daemon closes the connection.
void TlsLink::fail_handshake(int error, int error_number) {
  const int reason = ERR_GET_REASON(ERR_peek_error());
  if (error == SSL_ERROR_SYSCALL) {
    fail(LinkFault::closed, fail_errno("the TLS handshake was interrupted", error_number).context);
  } else if (lookup_) {
    fail(reason == SSL_R_UNEXPECTED_EOF_WHILE_READING ? LinkFault::closed : LinkFault::rejected,
         lookup_error_.empty() ? "the peer has another key, or is not a mainstay cluster node"
                               : lookup_error_);
  } else if (reason == SSL_R_SSLV3_ALERT_ILLEGAL_PARAMETER ||
             reason == SSL_R_TLSV1_ALERT_DECRYPT_ERROR) {
    fail(LinkFault::rejected, formatted("the host has a wrong key for node {}. Compare {} on the "
                                        "cluster nodes, or add the node again",
                                        key_.node, remote_key::secret_path()));
  } else if (reason == SSL_R_SSLV3_ALERT_HANDSHAKE_FAILURE) {
    fail(LinkFault::rejected, formatted("the host has no key for node {}. Check the address, and "
                                        "the log of mainstay-remoted there",
                                        key_.node));
  } else {
    fail(LinkFault::rejected,
         "the program on this port is not mainstay-remoted. If it is pacemaker-remoted, replace it "
         "with the package mainstay-remote");
  }
}

void TlsLink::fail(LinkFault fault, const std::string& reason) {
  if (is_open_) {
    const auto self = shared_from_this();  // The handler may drop the last reference.
    is_established_ = false;
    close();
    handlers_.on_end(fault, reason);
  }
}

void TlsLink::close() {
  if (std::exchange(is_open_, false) && is_established_) {
    write();
  }
  boost::system::error_code ignored;
  socket_.close(ignored);
}

}  // namespace mainstay::remote
