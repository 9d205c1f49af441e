// SPDX-License-Identifier: Apache-2.0
// Detects other holders of an address on a link, by ARP or by neighbour discovery. Needs
// CAP_NET_RAW.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "core/base/result.h"
#include "core/base/unique_fd.h"
#include "netlink/arp_socket.h"
#include "netlink/records.h"

namespace mainstay::netlink {

/// Of IPv4 addresses any number may be open at a time; one of IPv6 holds a socket.
class HolderQuery {
 public:
  using Clock = std::chrono::steady_clock;

  /// Sends the query, and does not wait. A link without neighbours (loopback, tunnel) gets no
  /// reply.
  static Result<HolderQuery> begin(ArpSocket& arp, const Link& link, const IpAddress& ip);

  /// The hardware address ("02:00:00:00:00:09") of another machine that claims the address. Waits
  /// until `until`, and repeats the query every second. After that time, only returns the replies
  /// so far.
  std::optional<std::string> answer(Clock::time_point until);

 private:
  HolderQuery(ArpSocket& arp, Link link, const IpAddress& ip)
      : arp_(&arp), link_(std::move(link)), ip_(ip) {}
  Status listen();
  Status ask();
  std::set<std::string> take_answers();

  ArpSocket* arp_;  ///< used only while by_arp_ keeps it alive
  Link link_;
  IpAddress ip_;
  std::unique_ptr<ArpSocket::Listener> by_arp_;
  UniqueFd by_discovery_;
  Clock::time_point requested_;
};

}  // namespace mainstay::netlink
