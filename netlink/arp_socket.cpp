// SPDX-License-Identifier: Apache-2.0
// See arp_socket.h. No thread reads the socket: each caller reads for all listeners. A request is
// sent with the queue empty, so its reply fits even on a busy link.
#include "netlink/arp_socket.h"

#include <arpa/inet.h>
#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "netlink/arp.h"

namespace mainstay::netlink {
namespace {

/// More than the queue holds. Endless traffic from neighbours must not block the caller.
constexpr int kMaxPackets = 4096;

sockaddr* as_generic(sockaddr_ll& address) {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the sockets interface is made so
  return reinterpret_cast<sockaddr*>(&address);
}

sockaddr_ll arp_of_all_links() {
  sockaddr_ll address{};
  address.sll_family = AF_PACKET;
  address.sll_protocol = htons(ETH_P_ARP);
  return address;
}

sockaddr_ll everybody_on(const Link& link) {
  sockaddr_ll to = arp_of_all_links();
  to.sll_ifindex = link.index;
  to.sll_halen = static_cast<unsigned char>(std::min(link.mac.size(), sizeof to.sll_addr));
  std::memset(static_cast<void*>(to.sll_addr), 0xFF, sizeof to.sll_addr);
  if (link.mac_broadcast.size() == link.mac.size()) {
    std::memcpy(static_cast<void*>(to.sll_addr), link.mac_broadcast.data(), to.sll_halen);
  }
  return to;
}

/// It receives nothing before it is bound.
UniqueFd packet_socket() {
  return UniqueFd(::socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
}

Status send(const UniqueFd& fd, const Link& link, std::span<const std::uint8_t> packet) {
  sockaddr_ll to = everybody_on(link);
  return ::sendto(fd.get(), packet.data(), packet.size(), 0, as_generic(to), sizeof to) < 0
             ? fail_errno("cannot send an ARP packet")
             : Status(Done{});
}

Status begin_hearing(const UniqueFd& fd) {
  const int unused = 0;
  sockaddr_ll all = arp_of_all_links();
  const bool unfiltered =
      ::setsockopt(fd.get(), SOL_SOCKET, SO_DETACH_FILTER, &unused, sizeof unused) == 0 ||
      errno == ENOENT;
  return unfiltered && ::bind(fd.get(), as_generic(all), sizeof all) == 0
             ? Status(Done{})
             : fail_errno("cannot listen for ARP packets");
}

/// By a filter that takes nothing: unbinding would wait as closing does. Where the kernel has no
/// filters, the queue stays full until the next question.
void end_hearing(const UniqueFd& fd) {
  sock_filter nothing{.code = BPF_RET | BPF_K, .jt = 0, .jf = 0, .k = 0};
  const sock_fprog program{.len = 1, .filter = &nothing};
  (void)::setsockopt(fd.get(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program);
}

}  // namespace

Status ArpSocket::open() {
  if (!fd_) {
    fd_ = packet_socket();
  }
  return fd_ ? Status(Done{}) : fail_errno("cannot open a packet socket");
}

Status ArpSocket::broadcast(const Link& link, std::span<const std::uint8_t> packet) {
  {
    const std::lock_guard lock(mutex_);
    if (Status opened = open(); !opened) {
      return opened;
    }
  }
  Status sent = send(fd_, link, packet);
  if (sent || sent.error().code != std::errc::resource_unavailable_try_again) {
    return sent;
  }
  // Packets that a stalled link holds back have used up the socket's room, for every link.
  const UniqueFd spare = packet_socket();
  return spare ? send(spare, link, packet) : fail_errno("cannot open a packet socket");
}

Result<std::unique_ptr<ArpSocket::Listener>> ArpSocket::listen(const Link& link,
                                                               const IpAddress& ip) {
  const std::lock_guard lock(mutex_);
  if (const Status opened = open(); !opened) {
    return opened.error();
  }
  if (const Status hears = heard_.empty() ? begin_hearing(fd_) : Status(Done{}); !hears) {
    return hears.error();
  }
  receive();  // Earlier packets are not for this listener.
  return std::make_unique<Listener>(shared_from_this(),
                                    heard_.emplace(std::pair(link.index, ip), Senders()));
}

void ArpSocket::receive() {
  for (int packets = 0; packets < kMaxPackets; ++packets) {
    std::array<std::uint8_t, 64> packet{};
    sockaddr_ll from{};
    socklen_t size_of_from = sizeof from;
    const ssize_t size =
        ::recvfrom(fd_.get(), packet.data(), packet.size(), 0, as_generic(from), &size_of_from);
    if (size < 0) {
      return;
    }
    const auto sender = decode_arp_sender(std::span(packet).first(static_cast<std::size_t>(size)));
    // So the kernel marks the frames of a VLAN that this host is not in.
    if (!sender || from.sll_pkttype == PACKET_OTHERHOST) {
      continue;
    }
    const auto [begin, end] = heard_.equal_range({from.sll_ifindex, sender->ip});
    for (auto entry = begin; entry != end; ++entry) {
      if (entry->second.size() < kMaxSenders) {
        entry->second.insert(sender->mac);
      }
    }
  }
}

ArpSocket::Listener::~Listener() {
  const std::lock_guard lock(socket_->mutex_);
  socket_->heard_.erase(entry_);
  if (socket_->heard_.empty()) {
    end_hearing(socket_->fd_);
    socket_->receive();  // queued packets hold their driver's memory
  }
}

ArpSocket::Senders ArpSocket::Listener::take() {
  const std::lock_guard lock(socket_->mutex_);
  socket_->receive();
  return std::exchange(entry_->second, {});
}

}  // namespace mainstay::netlink
