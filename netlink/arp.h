// SPDX-License-Identifier: Apache-2.0
// The packets of ARP: telling all neighbours that an IPv4 address lives here now (RFC 5227 §3), and
// asking whether it lives elsewhere (§2.1.1). Without the Ethernet header. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "netlink/ip_address.h"

namespace mainstay::netlink {

enum class ArpOperation : std::uint16_t { request = 1, reply = 2 };

/// By which `ip` is announced to be at `mac`.
std::vector<std::uint8_t> encode_gratuitous_arp(ArpOperation operation, const IpAddress& ip,
                                                const std::vector<std::uint8_t>& mac);
/// "Who has `ip`?", from a sender without an address.
std::vector<std::uint8_t> encode_arp_probe(const IpAddress& ip,
                                           const std::vector<std::uint8_t>& mac);

/// The sender's addresses, which both requests and replies have.
struct ArpSender {
  IpAddress ip = {};
  std::string mac = {};  ///< "02:00:00:00:00:09"
  bool operator==(const ArpSender&) const = default;
};
/// None: the packet is cut short, or not of IPv4.
std::optional<ArpSender> decode_arp_sender(std::span<const std::uint8_t> packet);

}  // namespace mainstay::netlink
