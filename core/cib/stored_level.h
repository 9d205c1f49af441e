// SPDX-License-Identifier: Apache-2.0
// The protocol level of a cluster, noted where its configuration is stored.
#pragma once

#include <string>
#include <string_view>

namespace mainstay::cib {

/// The stored form of a configuration, and the level in a comment behind it. 0 adds no comment.
std::string with_level(const std::string& text, int level);

/// The content of such a comment; 0 without one.
int level_in(std::string_view text);

}  // namespace mainstay::cib
