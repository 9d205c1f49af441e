// SPDX-License-Identifier: Apache-2.0
// The differences between Pacemaker versions in reading one CIB. A table has the rules in effect,
// so that a comparison with another version can replace them.
#pragma once

#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/cluster_state.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib {
struct RuleContext;
}

namespace mainstay::scheduler {

struct Reading;

namespace rules {

/// Whether a history entry affects the state of the resource.
bool affects_state(const model::HistoryEntry& entry);
/// Whether the failures that are counted under this name are the resource's: "RSC#OP_INTERVAL",
/// where an anonymous instance may have a number. The name alone, which Pacemaker wrote before
/// 1.1.17, counts for nothing.
bool is_fail_count_of(std::string_view key, const model::Resource& resource,
                      const model::ClusterOptions& options);
/// Whether an exit code still affects the resource although the failure has expired.
bool counts_though_expired(const model::HistoryEntry& entry, int rc);
/// Whether what was found running on a node is not managed there; if so, it is kept there.
bool stays_unmanaged(Reading& reading, int index, int node);
/// Dependents and their primaries, of those that one colocation names; -1: no resource.
std::vector<std::pair<int, int>> colocated_pairs(const std::vector<int>& dependents,
                                                 const std::vector<int>& primaries);
/// The score of a location rule that holds on this node. None if it has no score.
std::optional<int> rule_score(const model::NodeState& node, pugi::xml_node rule,
                              const cib::RuleContext& context);

}  // namespace rules

struct ReadingRules {
  decltype(&rules::affects_state) affects_state = rules::affects_state;
  decltype(&rules::is_fail_count_of) is_fail_count_of = rules::is_fail_count_of;
  decltype(&rules::counts_though_expired) counts_though_expired = rules::counts_though_expired;
  decltype(&rules::stays_unmanaged) stays_unmanaged = rules::stays_unmanaged;
  decltype(&rules::colocated_pairs) colocated_pairs = rules::colocated_pairs;
  decltype(&rules::rule_score) rule_score = rules::rule_score;
  /// Without the constraints, the state can be displayed but not scheduled.
  bool with_constraints = true;
};

}  // namespace mainstay::scheduler
