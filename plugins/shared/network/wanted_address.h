// SPDX-License-Identifier: Apache-2.0
// A virtual IP address as it is configured: what decides on its interface. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "netlink/records.h"

namespace mainstay::network {

/// Where the broadcast address comes from.
enum class BroadcastRule : std::uint8_t {
  from_route,  ///< nothing configured: that of the address which the matched route prefers
  ones,        ///< "+": all host bits set
  zeros,       ///< "-": all host bits cleared
  given
};

/// Which route selects the interface if several contain the address.
enum class RouteRule : std::uint8_t {
  as_kernel,       ///< the longest prefix, then the lowest metric, without host routes
  longest_prefix,  ///< the last route with the longest prefix, without host routes
  lowest_metric
};

/// The rule of the installed findif.sh.
RouteRule route_rule_of(const agent::ActionContext& context);

struct WantedAddress {
  std::string ip_text;
  std::optional<netlink::IpAddress> ip;  ///< none: `ip_text` is no address
  std::string nic;                       ///< empty: found by route
  std::string netmask_text;
  std::optional<unsigned> prefix;  ///< none: not configured or not valid
  BroadcastRule broadcast_rule = BroadcastRule::from_route;
  std::string broadcast_text;
  std::optional<netlink::IpAddress> broadcast;
  std::optional<std::uint8_t> protocol;  ///< only routes of this origin count
  RouteRule route_rule = RouteRule::as_kernel;

  bool is_ipv4() const { return ip_text.find(':') == std::string::npos; }
};

/// What `start` and `validate-all` ask of address, mask and broadcast; none: nothing is wrong.
std::optional<agent::ActionResult> check_address(const WantedAddress& wanted);

}  // namespace mainstay::network
