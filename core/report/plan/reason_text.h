// SPDX-License-Identifier: Apache-2.0
// Reasons of the scheduler in words, for `explain` and `plan`.
#pragma once

#include <string>

#include "core/model/cluster_state.h"
#include "core/model/reason.h"
#include "core/scheduler/place/placement.h"

namespace mainstay::report {

/// What a score came from, to be read after it: "by the location constraint likes-node2".
std::string phrase(const model::ClusterState& state, const scheduler::ScoreReason& reason);

/// Whether a ban for failures lasts only as long as an outage of its node.
bool is_outage(const model::ClusterState& state, const scheduler::ScoreReason& reason);

/// "node1 and node2 have the same score, and node1 had fewer resources assigned to it"; empty if
/// the scores alone decided the node of this primitive.
std::string tie_break_text(const model::ClusterState& state, const scheduler::PlacementTrace& trace,
                           int resource);

/// Why something is done, or cannot be: "because VIP cannot be started".
std::string cause(const model::Reason& reason);

/// Why a node cannot run anything now, to be read after its name: "is in standby"; empty: it can.
std::string condition(const model::NodeState& node);

/// Why the cluster does nothing to any resource; empty: it may.
std::string obstacle(const model::ClusterOptions& options);
/// Why it does nothing to this one, which it does not manage.
std::string obstacle(const model::ClusterState& state, const model::Resource& resource);

/// The instance of a promotable clone that a primitive is, or that it is a member of; -1: neither.
int promotable_instance(const model::ClusterState& state, int primitive);

}  // namespace mainstay::report
