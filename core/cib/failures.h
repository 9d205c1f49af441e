// SPDX-License-Identifier: Apache-2.0
// The transient node attributes that record failures: fail-count-RSC#OP_INTERVAL has their number,
// and last-failure-RSC#OP_INTERVAL the second of the last one.
#pragma once

#include <string>
#include <string_view>

#include "core/base/time.h"

namespace mainstay::cib {

inline constexpr std::string_view kFailCountPrefix = "fail-count-";
inline constexpr std::string_view kLastFailurePrefix = "last-failure-";
/// The fail count that bans a resource from its node.
inline constexpr const char* kFatalFailCount = "INFINITY";

/// "Web#monitor_10000".
std::string failure_key(std::string_view resource, std::string_view operation, Duration interval);
std::string fail_count_name(std::string_view key);
std::string last_failure_name(std::string_view key);

inline bool is_failure_attribute(std::string_view name) {
  return name.starts_with(kFailCountPrefix) || name.starts_with(kLastFailurePrefix);
}
/// The key in the name of either attribute; empty for other attributes.
std::string_view failure_key_of(std::string_view name);
/// The resource in that key, with the number of its instance. A failure with on-fail=ignore has a
/// time, but no count.
std::string_view failed_resource(std::string_view name);

}  // namespace mainstay::cib
