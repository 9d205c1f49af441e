// SPDX-License-Identifier: Apache-2.0
#include "core/cib/failures.h"

#include "core/base/format.h"

namespace mainstay::cib {

std::string failure_key(std::string_view resource, std::string_view operation, Duration interval) {
  return formatted("{}#{}_{}", resource, operation, interval.count());
}

std::string fail_count_name(std::string_view key) {
  return std::string(kFailCountPrefix).append(key);
}

std::string last_failure_name(std::string_view key) {
  return std::string(kLastFailurePrefix).append(key);
}

std::string_view failure_key_of(std::string_view name) {
  for (const std::string_view prefix : {kFailCountPrefix, kLastFailurePrefix}) {
    if (name.starts_with(prefix)) {
      return name.substr(prefix.size());
    }
  }
  return {};
}

std::string_view failed_resource(std::string_view name) {
  const std::string_view key = failure_key_of(name);
  return key.substr(0, key.find('#'));
}

}  // namespace mainstay::cib
