// SPDX-License-Identifier: Apache-2.0
// Summaries of the members of large collectives. Each edge to a group or clone needs them, and a
// search through all members for each edge would be quadratic. Private to this directory.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <vector>

#include "core/scheduler/act/action_table.h"

namespace mainstay::scheduler {

struct Plan;

/// Valid while no action is added and flags change only through Plan::set().
class MemberIndex {
 public:
  /// Numbers of members, judged by ActionTable::find().
  struct Tally {
    int present = 0;  ///< those that have the action
    int required = 0;
    int runnable = 0;
  };

  /// A large clone of groups. The flags of a group are derived from its members on demand, so they
  /// cannot be tallied in advance.
  struct ClonedGroup {
    /// The instances whose part in one action of the clone is required or runnable.
    struct Summary {
      std::size_t seen_changes = 0;
      std::set<int> required;
      std::set<int> runnable;
    };

    std::vector<int> changes;  ///< all instances, and then the instance of each changed action
    std::map<int, std::set<int>> by_node;  ///< the instances with a member's action on the node
    std::map<std::string_view, Summary> summaries;  ///< by task; a cache for flags_of()
  };

  explicit MemberIndex(const Plan& plan);
  MemberIndex(const MemberIndex&) = delete;
  MemberIndex& operator=(const MemberIndex&) = delete;

  /// Node -1: any node. No value unless the collective is a large group or clone of primitives.
  std::optional<Tally> tally(int collective, std::string_view task, int node) const;
  /// Null for any other resource.
  ClonedGroup* cloned_group(int clone) const;
  /// Adds an action with its current flags to its tallies, or subtracts it if `sign` is -1.
  void count(int index, int sign);
  /// The instances that may be on the node, now or after the transition, in their order.
  const std::vector<int>& candidates(int collective, int node, bool now) const;
  /// False if no instance is, or will be, on any node.
  bool has_candidates(int collective, bool now) const;

 private:
  void add_member(int collective, int member);
  void add_cloned_group(int clone);

  const Plan& plan_;
  mutable std::map<int, ClonedGroup> cloned_groups_;
  std::vector<bool> is_tallied_;  ///< by resource
  std::map<std::tuple<int, int, std::string_view>, Tally>
      tallies_;  ///< by collective, node and task
  std::vector<std::array<Tally*, 2>>
      tallies_of_;  ///< by action: for any node, and for its own node
  std::map<std::tuple<int, bool, int>, std::vector<int>>
      instances_;  ///< by collective, `now` and node
};

}  // namespace mainstay::scheduler
