// SPDX-License-Identifier: Apache-2.0
// The firewall rules of a portblock resource as text. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace mainstay::portblock {

enum class Tool : std::uint8_t { iptables, nft };
enum class Chain : std::uint8_t { input, output };

/// The parameters that select the traffic.
struct Traffic {
  std::string protocol, ports, address, direction;
};

/// Arguments of the firewall's program.
using Rule = std::vector<std::string>;

inline constexpr const char* kNftTable =
    "add table inet portblock; "
    "add chain inet portblock INPUT { type filter hook input priority 0; }; "
    "add chain inet portblock OUTPUT { type filter hook output priority 0; }";

/// False unless every value is valid and written as the tool lists it, because the script
/// recognizes a rule by that text.
bool is_supported(const Traffic& traffic, Tool tool);

std::vector<Chain> chains_of(const Traffic& traffic);
const char* name_of(Chain chain);

/// The arguments of iptables that follow -C, -I or -D, beginning with the chain.
Rule iptables_rule(const Traffic& traffic, Chain chain);

/// "80" or "{ 80, 443 }".
std::string nft_ports(const Traffic& traffic);
/// The beginning of nft_rule(), without the verdict.
std::string nft_match(const Traffic& traffic, Chain chain);
std::string nft_rule(const Traffic& traffic, Chain chain);
/// The handle of the first rule with this beginning in the output of `nft -a list chain`; empty if
/// there is none.
std::string nft_handle(std::string_view listing, const std::string& beginning);

}  // namespace mainstay::portblock
