// SPDX-License-Identifier: Apache-2.0
// Telling the neighbours where an address lives now: gratuitous ARP (arp.h) and unsolicited
// neighbour advertisements (RFC 4861 §7.2.6).
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/result.h"
#include "netlink/arp_socket.h"
#include "netlink/records.h"

namespace mainstay::netlink {

/// The ICMPv6 message (checksum left to the kernel) by which `ip` is announced to be at `link`.
/// Who is not called a router in it is none for the neighbours from then on (RFC 4861 §7.2.5).
std::vector<std::uint8_t> encode_neighbour_advertisement(const Link& link, const IpAddress& ip);

/// One round: for IPv4 an ARP request and an ARP reply, for IPv6 an advertisement, each to all
/// neighbours. Needs CAP_NET_RAW. A link without a hardware address (loopback, tunnel) is nothing
/// to announce on: success.
Status announce_once(ArpSocket& arp, const Link& link, const IpAddress& ip);

}  // namespace mainstay::netlink
