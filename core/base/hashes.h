// SPDX-License-Identifier: Apache-2.0
// Hash functions. They use Nettle, which adds less to the start of a command than OpenSSL does.
#pragma once

#include <string>
#include <string_view>

namespace mainstay {

/// Each returns the bytes of the whole digest: 16 for MD5, and 32 for the others.
std::string md5(std::string_view bytes);
std::string sha256(std::string_view bytes);
std::string hmac_sha256(std::string_view key, std::string_view bytes);

/// Two lowercase digits for each byte.
std::string hexadecimal(std::string_view bytes);

}  // namespace mainstay
