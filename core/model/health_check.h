// SPDX-License-Identifier: Apache-2.0
// The value of the meta attribute health-check-url.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mainstay::model {

inline constexpr const char* kHealthCheckMeta = "health-check-url";
inline constexpr const char* kHealthCheckSyntax =
    "tcp://ADDRESS:PORT or http://ADDRESS[:PORT][/PATH], where ADDRESS is an IP address or "
    "localhost";

struct HealthCheck {
  std::string address;  ///< numeric, so that a check never waits for DNS
  std::uint16_t port = 0;
  std::string host = {};  ///< for the Host header
  std::string path = {};  ///< of the HTTP request; empty: only the TCP connection is checked
  bool operator==(const HealthCheck&) const = default;
};

/// Nothing if `url` does not follow kHealthCheckSyntax. An IPv6 address stands in brackets.
std::optional<HealthCheck> parse_health_check(std::string_view url);

}  // namespace mainstay::model
