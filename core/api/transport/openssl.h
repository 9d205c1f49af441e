// SPDX-License-Identifier: Apache-2.0
// Shared helpers for OpenSSL. Private to core/api/transport.
#pragma once

#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace mainstay::api {

template <auto Free>
struct Freed {
  template <class T>
  void operator()(T* object) const {
    Free(object);
  }
};
using Key = std::unique_ptr<EVP_PKEY, Freed<&EVP_PKEY_free>>;
using Certificate = std::unique_ptr<X509, Freed<&X509_free>>;
using Memory = std::unique_ptr<BIO, Freed<&BIO_free_all>>;
using Context = std::unique_ptr<SSL_CTX, Freed<&SSL_CTX_free>>;

/// TLS 1.3 with the private key and the certificates of a text. Errors: Errc::corrupt.
Result<Context> context_of(std::string_view pem, const SSL_METHOD* side);

/// digest_of() the certificate's public key as X.509 writes it; empty: it has none.
std::string digest_of_key(X509* certificate);

}  // namespace mainstay::api
