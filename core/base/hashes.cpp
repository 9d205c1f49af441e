// SPDX-License-Identifier: Apache-2.0
#include "core/base/hashes.h"

#include <nettle/hmac.h>
#include <nettle/md5.h>
#include <nettle/sha2.h>

#include <array>
#include <cstdint>
#include <type_traits>

namespace mainstay {
namespace {

const std::uint8_t* data_of(std::string_view bytes) {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): Nettle takes unsigned bytes
  return reinterpret_cast<const std::uint8_t*>(bytes.data());
}

/// Nettle 4 has removed the length argument, and always writes the whole digest.
template <std::size_t Size, class Digest, class Context>
std::string finish(Digest digest, Context& context) {
  std::array<std::uint8_t, Size> bytes{};
  if constexpr (std::is_invocable_v<Digest, Context*, std::uint8_t*>) {
    digest(&context, bytes.data());
  } else {
    digest(&context, bytes.size(), bytes.data());
  }
  return {bytes.begin(), bytes.end()};
}

}  // namespace

std::string md5(std::string_view bytes) {
  md5_ctx context{};
  md5_init(&context);
  md5_update(&context, bytes.size(), data_of(bytes));
  return finish<MD5_DIGEST_SIZE>(md5_digest, context);
}

std::string sha256(std::string_view bytes) {
  sha256_ctx context{};
  sha256_init(&context);
  sha256_update(&context, bytes.size(), data_of(bytes));
  return finish<SHA256_DIGEST_SIZE>(sha256_digest, context);
}

std::string hmac_sha256(std::string_view key, std::string_view bytes) {
  hmac_sha256_ctx context{};
  hmac_sha256_set_key(&context, key.size(), data_of(key));
  hmac_sha256_update(&context, bytes.size(), data_of(bytes));
  return finish<SHA256_DIGEST_SIZE>(hmac_sha256_digest, context);
}

std::string hexadecimal(std::string_view bytes) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text;
  text.reserve(2 * bytes.size());
  for (const char each : bytes) {
    const auto byte = static_cast<std::uint8_t>(each);
    text += kDigits[byte >> 4U];
    text += kDigits[byte & 0xfU];
  }
  return text;
}

}  // namespace mainstay
