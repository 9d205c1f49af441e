// SPDX-License-Identifier: Apache-2.0
#include "core/membership/quorum_forecast.h"

#include <algorithm>
#include <cstdint>

namespace mainstay::membership {

bool loses_quorum(const QuorumFacts& facts, const std::vector<std::string>& leaving) {
  std::uint64_t lost_votes = 0;
  bool any_remains = false;
  for (const HostVotes& host : facts.hosts) {
    const bool leaves = std::ranges::any_of(leaving, [&](const std::string& name) {
      return name == host.name || (name == kLocalNode && host.id == facts.self_id);
    });
    lost_votes += leaves ? host.votes : 0;
    any_remains = any_remains || !leaves;
  }
  return facts.quorate && any_remains && lost_votes > 0 &&
         facts.total_votes < facts.quorum + lost_votes;
}

}  // namespace mainstay::membership
