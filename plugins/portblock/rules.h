// SPDX-License-Identifier: Apache-2.0
// The iptables rules of a portblock resource.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace mainstay::portblock {

/// The parameters that select the traffic.
struct Traffic {
  std::string protocol, ports, address, direction;
};

/// The arguments of iptables that follow -C, -I or -D, beginning with the chain.
using Rule = std::vector<std::string>;

/// One rule for each direction. Nothing unless every value is valid and written as iptables lists
/// it, because the script recognizes a rule by that text.
std::optional<std::vector<Rule>> rules_for(const Traffic& traffic);

}  // namespace mainstay::portblock
