// SPDX-License-Identifier: Apache-2.0
// The key by which others know this host, and the certificate that browsers see.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace mainstay::api {

struct HostKey {
  std::string pem;     ///< private key and certificate
  std::string digest;  ///< of the public key: what others remember
};

/// Of the directory's `file`, made if there is none; it gets the directory's owner. Blocks.
/// Errors: it cannot be read or written; Errc::corrupt: it holds no key.
Result<HostKey> open_host_key(const std::string& directory, const char* file = "host.pem");
/// The file of a new key, while it is distributed to the other hosts.
inline constexpr const char* kNextKey = "next.pem";
/// The file, at choice, of a key and the certificates that browsers are shown instead.
inline constexpr const char* kBrowsersCertificate = "browser.pem";

/// Whether the text has a private key and its certificate. Errors: Errc::corrupt names the missing
/// part.
Status check_certificate(std::string_view pem);

}  // namespace mainstay::api
