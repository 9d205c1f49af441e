// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/tokens.h"

#include <unistd.h>

#include "core/base/check.h"
#include "core/base/hashes.h"
#include "core/base/text.h"

namespace mainstay::api {

std::string digest_of(std::string_view bytes) {
  return hexadecimal(sha256(bytes));
}

std::string in_groups(std::string_view digits) {
  std::string text;
  for (const char digit : upper_case(digits)) {
    text += text.size() % 5 == 4 ? "-" : "";
    text += digit;
  }
  return text;
}

std::string key_text(const std::string& digest) {
  return in_groups(std::string_view(digest).substr(0, 32));
}

std::string random_token() {
  std::string bytes(32, '\0');
  MAINSTAY_CHECK(::getentropy(bytes.data(), bytes.size()) == 0);
  return hexadecimal(bytes);
}

}  // namespace mainstay::api
