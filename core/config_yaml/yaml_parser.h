// SPDX-License-Identifier: Apache-2.0
// Parses YAML text, within limits.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/config_yaml/value.h"

namespace mainstay::config_yaml {

inline constexpr std::size_t kMaxFileBytes = 16UL << 20U;  ///< also with aliases expanded
inline constexpr std::size_t kMaxNesting = 64;
inline constexpr std::size_t kMaxValues = 1'000'000;  ///< with aliases expanded

/// Returns the only document of `text`, with aliases and merge keys expanded.
/// Errors: Errc::invalid_input with `source` and the line, for invalid syntax or encoding, an empty
/// document, a duplicate key, a null value, a tag or an exceeded limit. They never quote a value.
Result<Value> parse_yaml(std::string text, const std::string& source);

}  // namespace mainstay::config_yaml
