// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/tokens.h"

#include <nettle/base16.h>
#include <nettle/sha2.h>
#include <unistd.h>

#include <array>
#include <cctype>
#include <cstdint>

#include "core/base/check.h"

namespace mainstay::api {
namespace {

using Bytes = std::array<std::uint8_t, SHA256_DIGEST_SIZE>;

std::string hexadecimal(const Bytes& bytes) {
  std::string text(2 * bytes.size(), '\0');
  base16_encode_update(text.data(), bytes.size(), bytes.data());
  return text;
}

}  // namespace

std::string digest_of(std::string_view bytes) {
  sha256_ctx context{};
  sha256_init(&context);
  sha256_update(&context, bytes.size(),
                reinterpret_cast<const std::uint8_t*>(bytes.data()));  // NOLINT: bytes
  Bytes digest{};
  sha256_digest(&context, digest.size(), digest.data());
  return hexadecimal(digest);
}

std::string in_groups(std::string_view digits) {
  std::string text;
  for (const char digit : digits) {
    text += text.size() % 5 == 4 ? "-" : "";
    text += static_cast<char>(std::toupper(static_cast<unsigned char>(digit)));
  }
  return text;
}

std::string key_text(const std::string& digest) {
  return in_groups(std::string_view(digest).substr(0, 32));
}

std::string random_token() {
  Bytes bytes{};
  MAINSTAY_CHECK(::getentropy(bytes.data(), bytes.size()) == 0);
  return hexadecimal(bytes);
}

}  // namespace mainstay::api
