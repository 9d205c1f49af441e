// SPDX-License-Identifier: Apache-2.0
// Tests corosync's UDP ports without binding them, so that corosync can run or start meanwhile.
#pragma once

#include "core/operations/node_facts.h"

namespace mainstay::cli {

/// Sends empty datagrams from this node's address of each link to the other addresses, and watches
/// a raw socket, which receives a copy of each datagram that has passed the firewall. knet discards
/// empty datagrams silently. Blocks until every peer's probe has arrived, or for the timeout.
/// Errors: the socket cannot be opened, which requires CAP_NET_RAW.
Result<operations::PortFacts> probe_ports(const operations::PortQuery& query);

}  // namespace mainstay::cli
