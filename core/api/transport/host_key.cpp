// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/host_key.h"

#include <openssl/bio.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <cerrno>
#include <memory>

#include "core/api/transport/openssl.h"
#include "core/api/transport/tokens.h"
#include "core/base/files.h"
#include "core/base/format.h"
#include "core/base/read_file.h"

namespace mainstay::api {
namespace {

constexpr std::size_t kMaxPem = 64UL * 1024;
constexpr long kSecondsOfLife = 10L * 365 * 24 * 3600;  // browsers alone look at it

using Name = std::unique_ptr<X509_NAME, Freed<&X509_NAME_free>>;
using Extension = std::unique_ptr<X509_EXTENSION, Freed<&X509_EXTENSION_free>>;

std::string own_name() {
  utsname names{};
  return ::uname(&names) == 0 ? names.nodename : "localhost";
}

Certificate make_certificate(EVP_PKEY* key) {
  Certificate made(X509_new());
  std::uint32_t serial = 0;
  RAND_bytes(reinterpret_cast<unsigned char*>(&serial), sizeof serial);  // NOLINT: bytes
  const std::string name = own_name();
  X509_set_version(made.get(), 2);
  ASN1_INTEGER_set_uint64(X509_get_serialNumber(made.get()), serial);
  X509_gmtime_adj(X509_getm_notBefore(made.get()), -24L * 3600);
  X509_gmtime_adj(X509_getm_notAfter(made.get()), kSecondsOfLife);
  const Name subject(X509_NAME_new());
  X509_NAME_add_entry_by_txt(subject.get(), "CN", MBSTRING_UTF8,
                             reinterpret_cast<const unsigned char*>(name.c_str()),  // NOLINT: bytes
                             -1, -1, 0);
  X509_set_subject_name(made.get(), subject.get());
  X509_set_issuer_name(made.get(), subject.get());
  const Extension names(
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, ("DNS:" + name).c_str()));
  if (names) {
    X509_add_ext(made.get(), names.get(), -1);
  }
  const bool good =
      X509_set_pubkey(made.get(), key) == 1 && X509_sign(made.get(), key, EVP_sha256()) > 0;
  return good ? std::move(made) : nullptr;
}

/// Empty: the library cannot.
std::string make_pem() {
  const Key key(EVP_EC_gen("P-256"));
  const Certificate certificate = key ? make_certificate(key.get()) : nullptr;
  const Memory memory(BIO_new(BIO_s_mem()));
  if (!certificate || !memory ||
      PEM_write_bio_PrivateKey(memory.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) !=
          1 ||
      PEM_write_bio_X509(memory.get(), certificate.get()) != 1) {
    return {};
  }
  char* text = nullptr;
  const long size = BIO_get_mem_data(memory.get(), &text);  // NOLINT: the library's own cast
  return {text, static_cast<std::size_t>(size)};
}

/// If two processes do this concurrently, both continue with the first one's file.
Status make_file(const std::string& directory, const std::string& path) {
  const std::string pem = make_pem();
  if (pem.empty()) {
    return fail(Errc::internal,
                "cannot generate a key for this host. Check the OpenSSL installation and its "
                "crypto policy");
  }
  const std::string fresh = formatted("{}.{}", path, ::getpid());
  if (Status written = system_files().create(fresh, pem, 0600); !written) {
    return written;
  }
  struct stat owner {};
  const bool owned = ::stat(directory.c_str(), &owner) == 0 &&
                     (::geteuid() != 0 || ::chown(fresh.c_str(), owner.st_uid, owner.st_gid) == 0);
  const bool linked = owned && (::link(fresh.c_str(), path.c_str()) == 0 || errno == EEXIST);
  const Error failure = fail_errno("cannot create " + path);
  ::unlink(fresh.c_str());
  return linked ? system_files().sync_directory(directory) : Status(failure);
}

}  // namespace

Result<Context> context_of(std::string_view pem, const SSL_METHOD* side) {
  const auto text = [pem] {
    return Memory(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  };
  const auto no_passphrase = [](char* /*into*/, int /*size*/, int /*writing*/, void* /*user*/) {
    return -1;
  };
  const Key key(PEM_read_bio_PrivateKey(text().get(), nullptr, no_passphrase, nullptr));
  const Memory certificates = text();
  const auto next = [&certificates] {
    return Certificate(PEM_read_bio_X509(certificates.get(), nullptr, nullptr, nullptr));
  };
  const Certificate first = next();
  Context context(SSL_CTX_new(side));
  const bool fits =
      context && key && first &&
      SSL_CTX_set_min_proto_version(context.get(), TLS1_3_VERSION) == 1 &&
      SSL_CTX_use_cert_and_key(context.get(), first.get(), key.get(), nullptr, 1) == 1;
  for (Certificate issuer = next(); fits && issuer; issuer = next()) {
    SSL_CTX_add1_chain_cert(context.get(), issuer.get());  // NOLINT: the library's own cast
  }
  ERR_clear_error();  // the end of the text counts as one
  if (!fits) {
    return fail(Errc::corrupt,
                !first ? "no PEM certificate found"
                : !key ? "no unencrypted PEM private key found"
                       : "the private key does not match the certificate or is too weak");
  }
  return context;
}

std::string digest_of_key(X509* certificate) {
  unsigned char* bytes = nullptr;
  const int size = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(certificate), &bytes);
  if (size <= 0) {
    return {};
  }
  std::string digest =
      digest_of({reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(size)});  // NOLINT
  OPENSSL_free(bytes);
  return digest;
}

Result<HostKey> open_host_key(const std::string& directory, const char* file) {
  const std::string path = directory + "/" + file;
  if (::access(path.c_str(), F_OK) != 0) {
    if (Status made = make_file(directory, path); !made) {
      return made.error();
    }
  }
  auto pem = read_file(path, kMaxPem);
  if (!pem) {
    return pem.error();
  }
  const Memory memory(BIO_new_mem_buf(pem->data(), static_cast<int>(pem->size())));
  const Certificate certificate(PEM_read_bio_X509(memory.get(), nullptr, nullptr, nullptr));
  if (!certificate) {
    return fail(Errc::corrupt,
                path +
                    " contains no certificate. Remove the file to generate a new key, then "
                    "authenticate with the other hosts again (mainstay host auth)");
  }
  return HostKey{std::move(*pem), digest_of_key(certificate.get())};
}

Status check_certificate(std::string_view pem) {
  const auto context = context_of(pem, TLS_server_method());
  return context ? Status(Done{}) : context.error();
}

}  // namespace mainstay::api
