// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/digest.h"

#include <nettle/sha2.h>

#include <array>
#include <cstdint>

#include "core/base/format.h"

namespace mainstay::executor::host {

std::string digest_of(const std::string& bytes) {
  constexpr std::size_t kShownBytes = 6;
  sha256_ctx state{};
  sha256_init(&state);
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): nettle takes unsigned bytes
  sha256_update(&state, bytes.size(), reinterpret_cast<const std::uint8_t*>(bytes.data()));
  std::array<std::uint8_t, kShownBytes> sum{};
  sha256_digest(&state, sum.size(), sum.data());
  std::string text;
  for (const std::uint8_t byte : sum) {
    text += formatted("{:02x}", unsigned{byte});
  }
  return text;
}

}  // namespace mainstay::executor::host
