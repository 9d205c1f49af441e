// SPDX-License-Identifier: Apache-2.0
// Words in a text, and NAME=VALUE among them.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"

namespace mainstay {

using Strings = std::vector<std::string>;
using Words = Strings;  ///< New code uses Strings.
using Options = std::map<std::string, std::string>;

/// Takes off what stands before the separator, or all, and the separator: "a:b" becomes "b".
std::string_view take_until(std::string_view& text, char separator);

/// Omits empty words.
Words split_at_spaces(std::string_view text);

/// "'a', 'b'".
std::string quoted_list(const Words& words);

/// Splits "name=value"; fails on a token without "=" or with an empty name.
Result<std::pair<std::string, std::string>> split_option(const std::string& token);
/// Errors: those, and a name with two values.
Result<Options> parse_options(const Words& tokens);

}  // namespace mainstay
