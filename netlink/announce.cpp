// SPDX-License-Identifier: Apache-2.0
#include "netlink/announce.h"

#include <arpa/inet.h>
#include <linux/if.h>
#include <linux/if_arp.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <cstring>

#include "core/base/unique_fd.h"
#include "netlink/arp.h"

namespace mainstay::netlink {
namespace {

void push_bytes(std::vector<std::uint8_t>& out, const std::uint8_t* data, std::size_t size) {
  out.insert(out.end(), data, data + size);
}

/// Some neighbours learn from the request only, some from the reply only.
Status send_gratuitous_arp(ArpSocket& arp, const Link& link, const IpAddress& ip) {
  for (const auto operation : {ArpOperation::request, ArpOperation::reply}) {
    if (auto sent = arp.broadcast(link, encode_gratuitous_arp(operation, ip, link.mac)); !sent) {
      return sent;
    }
  }
  return Done{};
}

Status send_advertisement(const Link& link, const IpAddress& ip) {
  const UniqueFd fd(::socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC, IPPROTO_ICMPV6));
  if (!fd) {
    return fail_errno("cannot open an ICMPv6 socket");
  }
  sockaddr_in6 from{};
  from.sin6_family = AF_INET6;
  from.sin6_scope_id = static_cast<std::uint32_t>(link.index);
  std::memcpy(&from.sin6_addr, ip.bytes().data(), sizeof from.sin6_addr);
  // Receivers drop advertisements whose hop limit is not 255 (RFC 4861 §7.1.2).
  const int hops = 255;
  if (::setsockopt(fd.get(), IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &hops, sizeof hops) != 0 ||
      ::setsockopt(fd.get(), IPPROTO_IPV6, IPV6_MULTICAST_IF, &link.index, sizeof link.index) !=
          0 ||
      // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the sockets interface is made
      // so
      ::bind(fd.get(), reinterpret_cast<const sockaddr*>(&from), sizeof from) != 0) {
    return fail_errno("cannot configure an ICMPv6 socket");
  }
  sockaddr_in6 to{};
  to.sin6_family = AF_INET6;
  to.sin6_scope_id = static_cast<std::uint32_t>(link.index);
  inet_pton(AF_INET6, "ff02::1", &to.sin6_addr);
  const auto packet = encode_neighbour_advertisement(link, ip);
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the sockets interface is made so
  const auto* everybody = reinterpret_cast<const sockaddr*>(&to);
  if (::sendto(fd.get(), packet.data(), packet.size(), 0, everybody, sizeof to) < 0) {
    return fail_errno("cannot send a neighbor advertisement");
  }
  return Done{};
}

}  // namespace

std::vector<std::uint8_t> encode_neighbour_advertisement(const Link& link, const IpAddress& ip) {
  constexpr std::uint8_t kRouter = 0x80;
  constexpr std::uint8_t kOverride = 0x20;
  const std::uint8_t flags = kOverride | (link.forwards_ipv6 ? kRouter : 0);
  std::vector<std::uint8_t> packet{ND_NEIGHBOR_ADVERT, 0, 0, 0, flags, 0, 0, 0};
  push_bytes(packet, ip.bytes().data(), 16);
  // Option "target link-layer address"; its length counts in units of eight bytes.
  packet.push_back(ND_OPT_TARGET_LINKADDR);
  packet.push_back(static_cast<std::uint8_t>((2 + link.mac.size() + 7) / 8));
  push_bytes(packet, link.mac.data(), link.mac.size());
  packet.resize((packet.size() + 7) / 8 * 8);
  return packet;
}

Status announce_once(ArpSocket& arp, const Link& link, const IpAddress& ip) {
  if (!has_neighbours(link)) {
    return Done{};
  }
  return ip.family() == Family::inet ? send_gratuitous_arp(arp, link, ip)
                                     : send_advertisement(link, ip);
}

}  // namespace mainstay::netlink
