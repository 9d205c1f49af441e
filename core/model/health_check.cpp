// SPDX-License-Identifier: Apache-2.0
#include "core/model/health_check.h"

#include <arpa/inet.h>

#include <algorithm>

#include "core/base/number.h"

namespace mainstay::model {
namespace {

std::optional<std::string> numeric_address(std::string_view host) {
  if (host == "localhost") {
    return "127.0.0.1";
  }
  const bool is_ipv6 = host.starts_with('[') && host.ends_with(']');
  const std::string text(is_ipv6 ? host.substr(1, host.size() - 2) : host);
  in6_addr ignored{};
  return ::inet_pton(is_ipv6 ? AF_INET6 : AF_INET, text.c_str(), &ignored) == 1
             ? std::optional(text)
             : std::nullopt;
}

/// 0 if it is no port.
std::uint16_t port_number(std::string_view text) {
  return parse_number<std::uint16_t>(text).value_or(0);
}

}  // namespace

std::optional<HealthCheck> parse_health_check(std::string_view url) {
  const bool is_http = url.starts_with("http://");
  const bool is_printable = std::ranges::all_of(url, [](char c) { return c > ' ' && c < '\x7f'; });
  if (!is_printable || (!is_http && !url.starts_with("tcp://"))) {
    return std::nullopt;
  }
  url = url.substr(url.find("//") + 2);
  const std::string_view authority = url.substr(0, url.find('/'));
  const std::string_view path = url.substr(authority.size());
  const std::size_t colon =
      authority.ends_with(']') ? std::string_view::npos : authority.rfind(':');
  const auto address = numeric_address(authority.substr(0, colon));
  const std::uint16_t default_port = is_http ? 80 : 0;
  const std::uint16_t port =
      colon == std::string_view::npos ? default_port : port_number(authority.substr(colon + 1));
  if (!address || port == 0 || (!is_http && !path.empty())) {
    return std::nullopt;
  }
  return HealthCheck{.address = *address,
                     .port = port,
                     .host = std::string(authority),
                     .path = std::string(is_http && path.empty() ? "/" : path)};
}

}  // namespace mainstay::model
