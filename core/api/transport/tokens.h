// SPDX-License-Identifier: Apache-2.0
// Digests and secrets as hexadecimal digits.
#pragma once

#include <string>
#include <string_view>

namespace mainstay::api {

/// SHA-256 in 64 small hexadecimal digits.
std::string digest_of(std::string_view bytes);

/// For people to compare or type: "3F9A-77C0-…".
std::string in_groups(std::string_view digits);
/// The first half of a digest in groups.
std::string key_text(const std::string& digest);

/// 256 random bits, as hexadecimal digits.
std::string random_token();

}  // namespace mainstay::api
