// SPDX-License-Identifier: Apache-2.0
#include "plugins/portblock/rules.h"

#include <arpa/inet.h>

#include <cstdint>
#include <string_view>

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
    const bool is_range = item.find(':') != std::string_view::npos;
    const auto first = number_up_to(take_until(item, ':'), kLastPort);
    if (!first || (is_range && number_up_to(item, kLastPort).value_or(0) <= *first)) {
      return false;
    }
    count += is_range ? 2 : 1;
  }
  return count <= kMaxPorts;
}

/// iptables lists a host without /32, and a network without its host bits.
bool is_listed_address(std::string_view text) {
  const bool is_network = text.find('/') != std::string_view::npos;
  in_addr address{};
  if (::inet_pton(AF_INET, std::string(take_until(text, '/')).c_str(), &address) != 1) {
    return false;
  }
  const auto prefix = number_up_to(text, 31);
  return !is_network || (prefix && std::uint32_t{ntohl(address.s_addr) << *prefix} == 0);
}

}  // namespace

std::optional<std::vector<Rule>> rules_for(const Traffic& traffic) {
  const auto& [protocol, ports, address, direction] = traffic;
  std::vector<Rule> rules;
  if (direction == "in" || direction == "both") {
    rules.push_back({"INPUT", "-p", protocol, "-d", address, "-m", "multiport", "--dports", ports,
                     "-j", "DROP"});
  }
  if (direction == "out" || direction == "both") {
    rules.push_back({"OUTPUT", "-p", protocol, "-s", address, "-m", "multiport", "--sports", ports,
                     "-j", "DROP"});
  }
  const bool is_valid = !rules.empty() && (protocol == "tcp" || protocol == "udp") &&
                        is_port_list(ports) && is_listed_address(address);
  return is_valid ? std::optional(rules) : std::nullopt;
}

}  // namespace mainstay::portblock
