// SPDX-License-Identifier: Apache-2.0
#include "core/metrics/limits.h"

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/number.h"
#include "core/base/process.h"
#include "core/base/words.h"

namespace mainstay::metrics {

Limits limits_of_socket(const char* unit) {
  auto query =
      Process::start({.arguments = {"systemctl", "show",
                                    "--property=MaxConnections,MaxConnectionsPerSource", unit},
                      .search_path = true,
                      .timeout = Duration{1'000}});
  const std::string output = query ? query->wait().output : "";
  Limits limits;
  for (std::string_view rest = output; !rest.empty();) {
    std::string_view line = take_until(rest, '\n');
    const std::string_view name = take_until(line, '=');
    if (const auto value = parse_number<std::size_t>(line)) {
      (name == "MaxConnections" ? limits.connections : limits.per_source) =
          *value == 0 ? SIZE_MAX : *value;
    }
  }
  return limits;
}

}  // namespace mainstay::metrics
