// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/network/wanted_address.h"

#include "core/base/script_traits.h"

namespace mainstay::network {

using agent::ActionResult;

RouteRule route_rule_of(const agent::ActionContext& context) {
  if (script_traits::kRouteByPrefix.is_in(context.script_code())) {
    return RouteRule::longest_prefix;
  }
  return script_traits::kRouteByMetric.is_in(context.script_code()) ? RouteRule::lowest_metric
                                                                    : RouteRule::as_kernel;
}

std::optional<ActionResult> check_address(const WantedAddress& wanted) {
  if (!wanted.ip || (wanted.is_ipv4() && wanted.ip->bytes()[0] == 0)) {
    const bool has_prefix = wanted.ip_text.find('/') != std::string::npos;
    return ActionResult::misconfigured(
        "IP address [" + wanted.ip_text + "] not valid." +
        (has_prefix ? " Put the prefix length in cidr_netmask." : ""));
  }
  if (wanted.nic.empty() && wanted.ip->is_link_local()) {
    return ActionResult::misconfigured("'nic' parameter is mandatory for a link local address [" +
                                       wanted.ip_text + "].");
  }
  if (!wanted.netmask_text.empty() && !wanted.prefix) {
    return ActionResult::misconfigured("Invalid netmask specification [" + wanted.netmask_text +
                                       "].");
  }
  if (wanted.is_ipv4() && wanted.broadcast_rule == BroadcastRule::given &&
      (!wanted.broadcast || wanted.broadcast->family() != netlink::Family::inet)) {
    return ActionResult::misconfigured("Invalid broadcast address [" + wanted.broadcast_text +
                                       "].");
  }
  return std::nullopt;
}

}  // namespace mainstay::network
