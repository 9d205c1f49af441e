// SPDX-License-Identifier: Apache-2.0
// The failures of the resources that heal themselves, and what follows from each.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/healing/record.h"
#include "core/model/cluster_state.h"
#include "core/model/healing_step.h"

namespace mainstay::healing {

/// The pause before a retry doubles from the first to the longest.
inline constexpr Second kFirstPause = 2;
inline constexpr Second kLongestPause = 120;
/// A failure is cleared when the resource has neither failed nor been restarted for this long.
inline constexpr Second kStablePeriod = 60;
/// Failures belong to one series unless this much time lies between them.
inline constexpr Second kSeriesGap = 600;
/// A series of this length is flapping. Without a migration-threshold, it also bans the node.
inline constexpr int kFlappingFailures = 3;

/// One resource on one online node, with failures or a record.
struct Site {
  std::string resource;  ///< as the history calls it
  int instance = -1;     ///< one of its primitives; -1 if it was deleted
  int node = -1;
  Record record = {};
  int failures = 0;  ///< the length of the series, with the cleared ones
  Second last_failure = 0;
  int retries = 0;       ///< those that count for the next pause
  bool is_down = false;  ///< It is enabled, and no instance is active on any node.
  /// The next step, never `defer`. None if an administrator or the scheduler must act first.
  std::optional<model::HealingStep::Kind> next = {};
  Second due = 0;
  std::vector<std::string> results = {};  ///< see HealingStep
  std::vector<std::string> probes = {};

  bool is_flapping() const { return failures >= kFlappingFailures; }
  /// Whether the next step was due, but would have interrupted `record.protects`.
  bool is_deferred() const {
    return !record.protects.empty() && record.tried >= last_failure &&
           (next == model::HealingStep::Kind::retry || next == model::HealingStep::Kind::clear);
  }
};

/// Sorted by resource and node. The result does not depend on the time. The cost is low for a
/// cluster without failures.
std::vector<Site> find_sites(const model::ClusterState& state);

}  // namespace mainstay::healing
