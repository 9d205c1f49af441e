// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/digest.h"

#include "core/base/hashes.h"

namespace mainstay::executor::host {

std::string digest_of(const std::string& bytes) {
  constexpr std::size_t kShownBytes = 6;
  return hexadecimal(sha256(bytes).substr(0, kShownBytes));
}

}  // namespace mainstay::executor::host
