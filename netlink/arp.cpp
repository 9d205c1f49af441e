// SPDX-License-Identifier: Apache-2.0
#include "netlink/arp.h"

#include <linux/if_arp.h>
#include <linux/if_ether.h>

#include "netlink/records.h"

namespace mainstay::netlink {
namespace {

using Bytes = std::vector<std::uint8_t>;

constexpr std::size_t kFixedPart = 8;
constexpr std::size_t kAddress = 4;

void push_u16(Bytes& out, std::uint16_t value) {
  out.push_back(static_cast<std::uint8_t>(value >> 8U));
  out.push_back(static_cast<std::uint8_t>(value & 0xFFU));
}

void push_address(Bytes& out, const IpAddress& ip) {
  out.insert(out.end(), ip.bytes().begin(), ip.bytes().begin() + kAddress);
}

Bytes encode(ArpOperation operation, const Bytes& mac, const IpAddress& sender,
             std::uint8_t filler_of_target, const IpAddress& target) {
  Bytes packet;
  push_u16(packet, ARPHRD_ETHER);
  push_u16(packet, ETH_P_IP);
  packet.push_back(static_cast<std::uint8_t>(mac.size()));
  packet.push_back(kAddress);
  push_u16(packet, static_cast<std::uint16_t>(operation));
  packet.insert(packet.end(), mac.begin(), mac.end());
  push_address(packet, sender);
  packet.insert(packet.end(), mac.size(), filler_of_target);
  push_address(packet, target);
  return packet;
}

}  // namespace

Bytes encode_gratuitous_arp(ArpOperation operation, const IpAddress& ip, const Bytes& mac) {
  return encode(operation, mac, ip, 0xFF, ip);
}

Bytes encode_arp_probe(const IpAddress& ip, const Bytes& mac) {
  return encode(ArpOperation::request, mac, IpAddress(), 0, ip);
}

std::optional<ArpSender> decode_arp_sender(std::span<const std::uint8_t> packet) {
  if (packet.size() < kFixedPart || packet[5] != kAddress ||
      packet.size() < kFixedPart + packet[4] + kAddress) {
    return std::nullopt;
  }
  const auto mac = packet.subspan(kFixedPart, packet[4]);
  const auto ip = IpAddress::from_bytes(&packet[kFixedPart + mac.size()], kAddress);
  return ip ? std::optional<ArpSender>({*ip, hardware_address_text(mac)}) : std::nullopt;
}

}  // namespace mainstay::netlink
