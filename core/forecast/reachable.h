// SPDX-License-Identifier: Apache-2.0
// The nodes of a directed graph that can be reached from some of them.
#pragma once

#include <map>
#include <set>
#include <vector>

namespace mainstay::forecast {

/// `reached`, and everything to which `edges` lead from there, directly or not.
inline std::set<int> reachable_from(std::set<int> reached, const std::multimap<int, int>& edges) {
  for (std::vector<int> open(reached.begin(), reached.end()); !open.empty();) {
    const auto [begin, end] = edges.equal_range(open.back());
    open.pop_back();
    for (auto edge = begin; edge != end; ++edge) {
      if (reached.insert(edge->second).second) {
        open.push_back(edge->second);
      }
    }
  }
  return reached;
}

}  // namespace mainstay::forecast
