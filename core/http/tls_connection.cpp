// SPDX-License-Identifier: Apache-2.0
// OpenSSL works on buffers in memory, so that only Connection waits and no write raises SIGPIPE.
#include "core/http/tls_connection.h"

#include <openssl/err.h>

#include <array>
#include <new>
#include <utility>

namespace mainstay::http {
namespace {

using Record = std::array<char, std::size_t{16} << 10U>;

Error last_error() {
  const char* reason = ERR_reason_error_string(ERR_peek_last_error());
  return fail(Errc::unavailable, reason != nullptr ? reason : "TLS failed");
}

}  // namespace

TlsConnection::TlsConnection(Connection connection, SSL_CTX& context)
    : connection_(std::move(connection)), ssl_(SSL_new(&context), SSL_free) {
  if (!ssl_) {
    throw std::bad_alloc();
  }
  SSL_set_bio(ssl(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
}

Status TlsConnection::flush(Deadline deadline) {
  Record record{};
  std::size_t size = 0;
  while (BIO_read_ex(SSL_get_wbio(ssl()), record.data(), record.size(), &size) == 1) {
    if (Status sent = connection_.write({record.data(), size}, deadline); !sent) {
      return sent;
    }
  }
  return Done{};
}

/// Repeats `call(count)` until OpenSSL has had enough input. Returns `count`, or 0 after the peer's
/// closure alert.
template <class Call>
Result<std::size_t> TlsConnection::complete(const Call& call, Deadline deadline) {
  while (true) {
    ERR_clear_error();
    std::size_t count = 0;
    const int state = SSL_get_error(ssl(), call(count));
    const Status sent = flush(deadline);
    if (state != SSL_ERROR_NONE && state != SSL_ERROR_ZERO_RETURN && state != SSL_ERROR_WANT_READ) {
      return last_error();
    }
    if (!sent || state != SSL_ERROR_WANT_READ) {
      return sent ? Result<std::size_t>(count) : sent.error();
    }
    Record record{};
    const Result<std::size_t> size = connection_.read(record, deadline);
    if (!size || *size == 0) {
      // Without the alert, a response that ends with the connection may be incomplete.
      return size ? fail(Errc::unavailable, "the server closed the connection") : size.error();
    }
    BIO_write(SSL_get_rbio(ssl()), record.data(), static_cast<int>(*size));
  }
}

Status TlsConnection::handshake(Deadline deadline) {
  const auto done = complete([&](std::size_t& /*count*/) { return SSL_connect(ssl()); }, deadline);
  if (!done) {
    return done.error();
  }
  return SSL_is_init_finished(ssl()) == 1
             ? Status(Done{})
             : fail(Errc::unavailable, "the server closed the connection");
}

Status TlsConnection::write(std::string_view bytes, Deadline deadline) {
  const auto done = complete(
      [&](std::size_t& count) { return SSL_write_ex(ssl(), bytes.data(), bytes.size(), &count); },
      deadline);
  return done ? Status(Done{}) : done.error();
}

Result<std::size_t> TlsConnection::read(std::span<char> into, Deadline deadline) {
  return complete(
      [&](std::size_t& count) { return SSL_read_ex(ssl(), into.data(), into.size(), &count); },
      deadline);
}

}  // namespace mainstay::http
