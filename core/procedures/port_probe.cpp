// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/port_probe.h"

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/udp.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstring>
#include <set>
#include <utility>

#include "core/base/time.h"
#include "core/base/unique_fd.h"
#include "core/hosts/this_host.h"

namespace mainstay::cli {
namespace {

using operations::Path;
using ProbeClock = std::chrono::steady_clock;

constexpr Duration kProbeInterval{100};
/// A peer whose probe has arrived is listening, and needs a few of ours in case one is lost.
constexpr Duration kProbeLinger{300};
constexpr Duration kMaxProbeTime{30'000};
constexpr int kEphemeralPort = 49152;
constexpr int kMaxReadsInARow = 1024;

struct SocketAddress {
  sockaddr_storage storage{};
  socklen_t size = sizeof storage;

  sockaddr* get() { return reinterpret_cast<sockaddr*>(&storage); }
};

Result<SocketAddress> numeric_address(const std::string& text) {
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST;
  addrinfo* found = nullptr;
  if (::getaddrinfo(text.c_str(), nullptr, &hints, &found) != 0) {
    return fail(Errc::invalid_input, "cannot probe '" + text + "': expected an IP address");
  }
  SocketAddress address{.size = found->ai_addrlen};
  std::memcpy(&address.storage, found->ai_addr, found->ai_addrlen);
  ::freeaddrinfo(found);
  return address;
}

/// This node's end of one link.
class LinkProbe {
 public:
  static Result<LinkProbe> open(const std::string& own, Strings peers, int port, int source_port) {
    auto address = numeric_address(own);
    if (!address) {
      return address.error();
    }
    const int family = address->storage.ss_family;
    UniqueFd socket(::socket(family, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_UDP));
    // IPv4 permits datagrams without a checksum. For IPv6 the kernel computes it.
    const int checksum_at = offsetof(udphdr, check);
    if (!socket || ::bind(socket.get(), address->get(), address->size) != 0 ||
        (family == AF_INET6 && ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_CHECKSUM, &checksum_at,
                                            sizeof checksum_at) != 0)) {
      return fail_errno("cannot open a raw socket on " + own);
    }
    LinkProbe probe;
    probe.socket_ = std::move(socket);
    probe.own_ = own;
    probe.peers_ = std::move(peers);
    probe.header_.source = htons(static_cast<std::uint16_t>(source_port));
    probe.header_.dest = htons(static_cast<std::uint16_t>(port));
    probe.header_.len = htons(sizeof(udphdr));
    return probe;
  }

  int fd() const { return socket_.get(); }
  bool has_all_probes() const { return probed_by_.size() == peers_.size(); }

  /// A datagram that cannot be sent is reported by the peer that misses it.
  void send() const {
    for (const std::string& peer : peers_) {
      if (auto address = numeric_address(peer)) {
        ::sendto(fd(), &header_, sizeof header_, 0, address->get(), address->size);
      }
    }
  }

  /// Corosync's own datagrams also prove that a path works.
  void receive(std::set<Path>& received) {
    std::array<unsigned char, 128> packet{};
    for (int i = 0; i < kMaxReadsInARow; ++i) {
      SocketAddress from;
      const ssize_t size =
          ::recvfrom(fd(), packet.data(), packet.size(), 0, from.get(), &from.size);
      if (size < 0) {
        return;
      }
      // Only IPv4 delivers the IP header, whose length is in its first byte.
      const std::size_t begin = from.storage.ss_family == AF_INET ? (packet[0] & 0xFU) * 4U : 0;
      udphdr header{};
      std::memcpy(&header, &packet.at(begin), sizeof header);
      std::array<char, NI_MAXHOST> sender{};
      if (static_cast<std::size_t>(size) < begin + sizeof header || header.dest != header_.dest ||
          ::getnameinfo(from.get(), from.size, sender.data(), sender.size(), nullptr, 0,
                        NI_NUMERICHOST) != 0 ||
          std::ranges::count(peers_, std::string(sender.data())) == 0) {
        continue;
      }
      received.insert({sender.data(), own_, ntohs(header.dest)});
      if (header.len == header_.len) {
        probed_by_.insert(sender.data());
      }
    }
  }

 private:
  UniqueFd socket_;
  std::string own_;
  Strings peers_;
  udphdr header_{};
  std::set<std::string> probed_by_;
};

Result<std::vector<LinkProbe>> open_probes(const operations::PortQuery& query) {
  std::vector<LinkProbe> probes;
  for (const auto& [port, addresses] : query.links) {
    const auto own = std::ranges::find_if(addresses, is_own_address);
    if (own == addresses.end()) {
      continue;
    }
    Strings peers = addresses;
    std::erase(peers, *own);
    auto probe = LinkProbe::open(*own, std::move(peers), port,
                                 query.sends_from_port ? port : kEphemeralPort);
    if (!probe) {
      return probe.error();
    }
    probes.push_back(std::move(*probe));
  }
  return probes;
}

}  // namespace

Result<operations::PortFacts> probe_ports(const operations::PortQuery& query) {
  auto probes = open_probes(query);
  if (!probes) {
    return probes.error();
  }
  std::vector<pollfd> sockets;
  for (const LinkProbe& probe : *probes) {
    sockets.push_back({.fd = probe.fd(), .events = POLLIN, .revents = 0});
  }
  std::set<Path> received;
  auto now = ProbeClock::now();
  auto end = now + std::clamp(Duration(query.timeout_ms), Duration{0}, kMaxProbeTime);
  for (auto next_send = now; now < end; now = ProbeClock::now()) {
    if (now >= next_send) {
      std::ranges::for_each(*probes, &LinkProbe::send);
      next_send = now + kProbeInterval;
    }
    ::poll(sockets.data(), sockets.size(),
           static_cast<int>(std::chrono::ceil<Duration>(next_send - now).count()));
    for (LinkProbe& probe : *probes) {
      probe.receive(received);
    }
    if (std::ranges::all_of(*probes, &LinkProbe::has_all_probes)) {
      end = std::min(end, ProbeClock::now() + kProbeLinger);
    }
  }
  return operations::PortFacts{{received.begin(), received.end()}};
}

}  // namespace mainstay::cli
