// SPDX-License-Identifier: Apache-2.0
// CBOR, the encoding of the messages between nodes.
#pragma once

#include <string>
#include <string_view>

#include "core/base/json.h"
#include "core/base/result.h"

namespace mainstay::controller {

/// Nesting that any of our messages needs, and then some.
inline constexpr int kMaxWireDepth = 16;

/// Errors: invalid_input for malformed or too deeply nested input.
Result<Json> parse_cbor(std::string_view bytes);
std::string to_cbor(const Json& json);

}  // namespace mainstay::controller
