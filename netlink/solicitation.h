// SPDX-License-Identifier: Apache-2.0
// Neighbour solicitation: asking who has an IPv6 address (RFC 4861 §4.3). Needs CAP_NET_RAW.
// Packets begin with the ICMPv6 header.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/unique_fd.h"
#include "netlink/records.h"

namespace mainstay::netlink {

std::vector<std::uint8_t> encode_solicitation(const IpAddress& ip,
                                              const std::vector<std::uint8_t>& mac);
/// The hardware address of the machine that advertises `ip`.
std::optional<std::string> advertised_by(std::span<const std::uint8_t> packet, const IpAddress& ip);

/// A socket that receives the advertisements of one link.
Result<UniqueFd> listen_to_advertisements(const Link& link);
/// Answers come to the same socket.
Status send_solicitation(const UniqueFd& socket, const Link& link, const IpAddress& ip);
/// The hardware addresses of those who have advertised `ip` since the last call. Does not wait.
std::set<std::string> take_advertisers(const UniqueFd& socket, const IpAddress& ip);

}  // namespace mainstay::netlink
