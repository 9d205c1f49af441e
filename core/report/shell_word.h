// SPDX-License-Identifier: Apache-2.0
// Words of the commands that reports print.
#pragma once

#include <algorithm>
#include <cctype>
#include <string>
#include <string_view>

#include "core/base/shell_quote.h"

namespace mainstay::report {

/// As one word for a shell. It has quotes only if it needs them.
inline std::string typed(const std::string& word) {
  const bool is_plain = !word.empty() && std::all_of(word.begin(), word.end(), [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view("-_./:=,%+@").contains(static_cast<char>(c));
  });
  return is_plain ? word : shell_quote(word);
}

}  // namespace mainstay::report
