// SPDX-License-Identifier: Apache-2.0
// The client's side of TLS on a Connection.
#pragma once

#include <openssl/ssl.h>

#include <memory>

#include "core/http/connection.h"

namespace mainstay::http {

class TlsConnection final : public Stream {
 public:
  TlsConnection(Connection connection, SSL_CTX& context);

  /// To set how the peer is verified before handshake(), and to examine it afterwards.
  SSL* ssl() const { return ssl_.get(); }
  /// Errors: as for Stream, with OpenSSL's reason.
  Status handshake(Deadline deadline);

  Status write(std::string_view bytes, Deadline deadline) override;
  Result<std::size_t> read(std::span<char> into, Deadline deadline) override;

 private:
  template <class Call>
  Result<std::size_t> complete(const Call& call, Deadline deadline);
  Status flush(Deadline deadline);

  Connection connection_;
  std::unique_ptr<SSL, void (*)(SSL*)> ssl_;
};

}  // namespace mainstay::http
