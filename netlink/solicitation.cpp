// SPDX-License-Identifier: Apache-2.0
#include "netlink/solicitation.h"

#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

namespace mainstay::netlink {
namespace {

constexpr std::size_t kHeader = 8;
constexpr std::size_t kTarget = 16;

/// ff02::1:ffXX:XXXX: each holder of an address with that ending listens there.
in6_addr solicited_node(const IpAddress& ip) {
  in6_addr group{};
  constexpr std::array<std::uint8_t, 13> kPrefix{0xff, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0xff};
  std::memcpy(&group, kPrefix.data(), kPrefix.size());
  std::memcpy(&group.s6_addr[kPrefix.size()], ip.bytes().data() + kPrefix.size(),
              kTarget - kPrefix.size());
  return group;
}

}  // namespace

std::vector<std::uint8_t> encode_solicitation(const IpAddress& ip,
                                              const std::vector<std::uint8_t>& mac) {
  // Option "source link-layer address"; its length counts in units of eight bytes.
  const std::size_t units = (2 + mac.size() + 7) / 8;
  std::vector<std::uint8_t> packet(kHeader + kTarget + units * 8);
  packet[0] = ND_NEIGHBOR_SOLICIT;
  std::copy_n(ip.bytes().begin(), kTarget, &packet[kHeader]);
  std::uint8_t* const option = &packet[kHeader + kTarget];
  option[0] = ND_OPT_SOURCE_LINKADDR;
  option[1] = static_cast<std::uint8_t>(units);
  std::copy(mac.begin(), mac.end(), option + 2);
  return packet;
}

std::optional<std::string> advertised_by(std::span<const std::uint8_t> packet,
                                         const IpAddress& ip) {
  constexpr std::size_t kMac = 6;
  if (packet.size() < kHeader + kTarget || packet[0] != ND_NEIGHBOR_ADVERT ||
      !std::equal(ip.bytes().begin(), ip.bytes().end(), packet.begin() + kHeader)) {
    return std::nullopt;
  }
  auto options = packet.subspan(kHeader + kTarget);
  while (options.size() >= 2 + kMac && options[1] != 0) {
    if (options[0] == ND_OPT_TARGET_LINKADDR) {
      return hardware_address_text(options.subspan(2, kMac));
    }
    options = options.subspan(std::min<std::size_t>(options.size(), 8UL * options[1]));
  }
  return std::nullopt;
}

Result<UniqueFd> listen_to_advertisements(const Link& link) {
  UniqueFd fd(::socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_ICMPV6));
  icmp6_filter filter{};
  ICMP6_FILTER_SETBLOCKALL(&filter);
  ICMP6_FILTER_SETPASS(ND_NEIGHBOR_ADVERT, &filter);
  // Receivers drop what comes with another hop limit (RFC 4861 §7.1.1).
  const int hops = 255;
  if (!fd || ::setsockopt(fd.get(), IPPROTO_ICMPV6, ICMP6_FILTER, &filter, sizeof filter) != 0 ||
      ::setsockopt(fd.get(), IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &hops, sizeof hops) != 0 ||
      ::setsockopt(fd.get(), IPPROTO_IPV6, IPV6_MULTICAST_IF, &link.index, sizeof link.index) !=
          0 ||
      ::setsockopt(fd.get(), SOL_SOCKET, SO_BINDTODEVICE, link.name.c_str(),
                   static_cast<socklen_t>(link.name.size())) != 0) {
    return fail_errno("cannot listen for neighbor advertisements");
  }
  return fd;
}

Status send_solicitation(const UniqueFd& socket, const Link& link, const IpAddress& ip) {
  sockaddr_in6 to{};
  to.sin6_family = AF_INET6;
  to.sin6_scope_id = static_cast<std::uint32_t>(link.index);
  to.sin6_addr = solicited_node(ip);
  const auto packet = encode_solicitation(ip, link.mac);
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the sockets interface is made so
  const auto* group = reinterpret_cast<const sockaddr*>(&to);
  return ::sendto(socket.get(), packet.data(), packet.size(), 0, group, sizeof to) < 0
             ? fail_errno("cannot send a neighbor solicitation")
             : Status(Done{});
}

std::set<std::string> take_advertisers(const UniqueFd& socket, const IpAddress& ip) {
  constexpr int kMaxPackets = 4096;  // Endless traffic must not block the caller.
  std::set<std::string> all;
  for (int packets = 0; packets < kMaxPackets; ++packets) {
    std::array<std::uint8_t, 256> packet{};
    const ssize_t size = ::recv(socket.get(), packet.data(), packet.size(), MSG_DONTWAIT);
    if (size < 0) {
      break;
    }
    if (auto mac = advertised_by(std::span(packet).first(static_cast<std::size_t>(size)), ip)) {
      all.insert(std::move(*mac));
    }
  }
  return all;
}

}  // namespace mainstay::netlink
