// SPDX-License-Identifier: Apache-2.0
// The live migrations whose targets have not reported on the resource yet. A migration continues on
// its source when the cluster loses its state, for example because all daemons restart. So each
// member keeps this list outside the replica, and passes it on in its restart record and offers.
#pragma once

#include <compare>
#include <set>
#include <string>

namespace mainstay::planner {

struct Migration {
  std::string resource{};
  std::string source{};  ///< empty if its part has ended
  std::string target{};
  auto operator<=>(const Migration&) const = default;
};

/// The members' lists may differ. An outdated entry only delays or adds a probe.
using Migrations = std::set<Migration>;

/// The list after `node` has completed an action of `resource`.
inline Migrations after_result(const Migrations& migrations, const std::string& resource,
                               const std::string& node) {
  Migrations left;
  for (Migration migration : migrations) {
    if (migration.resource == resource && migration.source == node) {
      migration.source.clear();
    }
    if (migration.resource != resource || migration.target != node) {
      left.insert(std::move(migration));
    }
  }
  return left;
}

}  // namespace mainstay::planner
