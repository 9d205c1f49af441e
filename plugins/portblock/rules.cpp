// SPDX-License-Identifier: Apache-2.0
#include "plugins/portblock/rules.h"

#include <arpa/inet.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"

namespace mainstay::portblock {
namespace {

/// Nothing for a leading zero, which iptables reads as octal.
std::optional<unsigned> number_up_to(std::string_view text, unsigned most) {
  const unsigned value = parse_number<unsigned>(text).value_or(0);
  return value <= most && std::to_string(value) == text ? std::optional(value) : std::nullopt;
}

bool is_port_list(std::string_view list) {
  constexpr unsigned kLastPort = 65'535;
  constexpr int kMaxPorts = 15;  // in the multiport match, where a range counts as two
  if (list.empty() || list.ends_with(',')) {
    return false;
  }
  int count = 0;
  while (!list.empty()) {
    std::string_view item = take_until(list, ',');
    const bool is_range = item.contains(':');
    const auto first = number_up_to(take_until(item, ':'), kLastPort);
    if (!first || (is_range && number_up_to(item, kLastPort).value_or(0) <= *first)) {
      return false;
    }
    count += is_range ? 2 : 1;
  }
  return count <= kMaxPorts;
}

/// nft sorts a set, and does not accept the script's syntax for a range.
bool is_ascending_without_ranges(std::string_view list) {
  for (long previous = -1; !list.empty();) {
    const long port = parse_number<long>(take_until(list, ',')).value_or(-1);
    if (port <= std::exchange(previous, port)) {
      return false;
    }
  }
  return true;
}

/// iptables lists a host without /32, and a network without its host bits.
bool is_listed_address(std::string_view text) {
  const bool is_network = text.contains('/');
  in_addr address{};
  if (::inet_pton(AF_INET, std::string(take_until(text, '/')).c_str(), &address) != 1) {
    return false;
  }
  const auto prefix = number_up_to(text, 31);
  return !is_network || (prefix && std::uint32_t{ntohl(address.s_addr) << *prefix} == 0);
}

}  // namespace

bool is_supported(const Traffic& traffic, Tool tool) {
  return !chains_of(traffic).empty() && (traffic.protocol == "tcp" || traffic.protocol == "udp") &&
         is_port_list(traffic.ports) && is_listed_address(traffic.address) &&
         (tool == Tool::iptables || is_ascending_without_ranges(traffic.ports));
}

std::vector<Chain> chains_of(const Traffic& traffic) {
  std::vector<Chain> chains;
  if (traffic.direction == "in" || traffic.direction == "both") {
    chains.push_back(Chain::input);
  }
  if (traffic.direction == "out" || traffic.direction == "both") {
    chains.push_back(Chain::output);
  }
  return chains;
}

const char* name_of(Chain chain) {
  return chain == Chain::input ? "INPUT" : "OUTPUT";
}

Rule iptables_rule(const Traffic& traffic, Chain chain) {
  const bool is_input = chain == Chain::input;
  return {name_of(chain),
          "-p",
          traffic.protocol,
          is_input ? "-d" : "-s",
          traffic.address,
          "-m",
          "multiport",
          is_input ? "--dports" : "--sports",
          traffic.ports,
          "-j",
          "DROP"};
}

std::string nft_ports(const Traffic& traffic) {
  Strings ports;
  for (std::string_view list = traffic.ports; !list.empty();) {
    ports.emplace_back(take_until(list, ','));
  }
  return ports.size() == 1 ? traffic.ports : "{ " + join(ports, ", ") + " }";
}

std::string nft_match(const Traffic& traffic, Chain chain) {
  return formatted("ip {0}addr {1} {2} {0}port {3} ct state {{ established, related, new }}",
                   chain == Chain::input ? 'd' : 's', traffic.address, traffic.protocol,
                   nft_ports(traffic));
}

std::string nft_rule(const Traffic& traffic, Chain chain) {
  return nft_match(traffic, chain) + " drop";
}

std::string nft_handle(std::string_view listing, const std::string& beginning) {
  listing.remove_prefix(std::min(listing.find("\t" + beginning), listing.size()));
  const std::string_view line = take_until(listing, '\n');
  return std::string(line.substr(line.rfind(' ') + 1));
}

}  // namespace mainstay::portblock
