// SPDX-License-Identifier: Apache-2.0
// Starts that outlast a brief outage of the network, such as `ifdown; ifup`. A watch reports the
// outage within milliseconds, so the recovery falls into it, and a failed start bans the node.
#pragma once

#include <chrono>
#include <functional>

#include "core/agent/mainstay_agent.h"

namespace mainstay::network {

/// A failover after a lasting outage is delayed by this much.
inline constexpr std::chrono::milliseconds kOutageGrace{3'000};

/// Returns when `is_ready` returns true, after kOutageGrace, or after half of the action's timeout,
/// whichever is first. The caller then proceeds, and reports the fault if it persists.
void await_network(const agent::ActionContext& context, const std::function<bool()>& is_ready);

/// The result of a route's monitor, which is delayed briefly if a recurring monitor has failed. A
/// network manager removes routes just before their addresses. If the route failed first, the
/// cluster would restart it without its address, and that start would fail.
agent::ActionResult after_the_address(const agent::ActionContext& context,
                                      agent::ActionResult result);

}  // namespace mainstay::network
