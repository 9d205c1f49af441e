// SPDX-License-Identifier: Apache-2.0
#include "netlink/holder_query.h"

#include <poll.h>

#include <algorithm>

#include "netlink/arp.h"
#include "netlink/messages.h"
#include "netlink/route_socket.h"
#include "netlink/solicitation.h"

namespace mainstay::netlink {
namespace {

/// Another interface of this host in the same network answers, too. Not by getifaddrs(), which
/// lists every IP address as well.
std::optional<std::string> unknown_among(std::set<std::string> answered) {
  if (answered.empty()) {
    return std::nullopt;
  }
  if (auto socket = RouteSocket::open()) {
    // An address that the kernel does not list as local belongs to another machine.
    (void)socket->ask(encode_link_dump(), "cannot list the network interfaces",
                      [&](const nlmsghdr& header) {
                        if (const auto link = decode_link(header)) {
                          answered.erase(hardware_address_text(link->mac));
                        }
                      });
  }
  return answered.empty() ? std::nullopt : std::optional(*answered.begin());
}

}  // namespace

Result<HolderQuery> HolderQuery::begin(ArpSocket& arp, const Link& link, const IpAddress& ip) {
  HolderQuery query(arp, link, ip);
  if (!has_neighbours(link)) {
    return query;
  }
  if (const Status listens = query.listen(); !listens) {
    return listens.error();
  }
  const Status requested = query.ask();
  return requested ? Result<HolderQuery>(std::move(query)) : Result<HolderQuery>(requested.error());
}

Status HolderQuery::listen() {
  if (ip_.family() == Family::inet) {
    auto listener = arp_->listen(link_, ip_);
    if (!listener) {
      return listener.error();
    }
    by_arp_ = std::move(*listener);
    return Done{};
  }
  auto socket = listen_to_advertisements(link_);
  if (!socket) {
    return socket.error();
  }
  by_discovery_ = std::move(*socket);
  return Done{};
}

Status HolderQuery::ask() {
  requested_ = Clock::now();
  return by_arp_ ? arp_->broadcast(link_, encode_arp_probe(ip_, link_.mac))
                 : send_solicitation(by_discovery_, link_, ip_);
}

std::set<std::string> HolderQuery::take_answers() {
  return by_arp_ ? by_arp_->take() : take_advertisers(by_discovery_, ip_);
}

std::optional<std::string> HolderQuery::answer(Clock::time_point until) {
  constexpr std::chrono::seconds kPause{1};
  const int socket = by_arp_ ? by_arp_->descriptor() : by_discovery_.get();
  while (socket >= 0) {
    if (auto holder = unknown_among(take_answers())) {
      return holder;
    }
    const auto now = Clock::now();
    if (now >= until) {
      break;
    }
    if (now >= requested_ + kPause) {
      (void)ask();  // one question was sent at least
    }
    const auto left =
        std::chrono::ceil<std::chrono::milliseconds>(std::min(until, requested_ + kPause) - now);
    pollfd waiting{socket, POLLIN, 0};
    (void)::poll(&waiting, 1, static_cast<int>(left.count()));
  }
  return std::nullopt;
}

}  // namespace mainstay::netlink
