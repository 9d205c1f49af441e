// SPDX-License-Identifier: Apache-2.0
// Fence races: the sides of a partition fence each other, and one of them must act clearly first.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/model/cluster_state.h"

namespace mainstay::fencing {

/// The time in which a power device switches a node off, with a margin for the detection.
inline constexpr Duration kHeadStart{5'000};

/// A partition that the nodes outside it may fence, too.
struct Side {
  std::string node;      ///< its node with the lowest ID
  std::size_t rank = 0;  ///< of that node among all nodes, by ID
  bool is_of_pair = false;
  bool has_quorum = false;
};

/// The time that `side` waits before it fences `target`, instead of all configured delays. None if
/// those already separate the sides. `state`: as it was read from `document`.
std::optional<Duration> race_delay(const cib::Document& document, const model::ClusterState& state,
                                   const Side& side, const std::string& target);

/// Pacemaker's priority-fencing-delay, if it applies to the target.
Duration priority_delay(const model::ClusterState& state, const std::string& target);

}  // namespace mainstay::fencing
