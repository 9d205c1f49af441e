// SPDX-License-Identifier: Apache-2.0
// The details that agents report about active instances, and the replicas that are broken.
#pragma once

#include <string>
#include <vector>

#include "core/cib_edit/snapshot.h"
#include "core/forecast/services.h"
#include "core/model/agent_details.h"

namespace mainstay::forecast {

struct InstanceDetails {
  int resource = -1;  ///< the index of a primitive
  std::string node;
  model::AgentDetails details;
};

/// Of the instances that are active on online nodes, in the order of the resources.
std::vector<InstanceDetails> details_of(const model::ClusterState& state,
                                        const model::PrivateAttributes& reports);

/// Whether the instance works, and is an unpromoted one of a promotable clone.
bool is_replica(const model::ClusterState& state, const model::Resource& instance);

/// A replica whose agent reports that its promotion could lose data.
struct BrokenReplica {
  std::string clone;  ///< the ID of the outermost resource
  std::string node;
  std::string summary;
};
using BrokenReplicas = std::vector<BrokenReplica>;

/// Only of clones with a promoted instance, because no other replica has a source to follow.
BrokenReplicas broken_replicas(const model::ClusterState& state,
                               const model::PrivateAttributes& reports);

/// Those that are promoted in `after`.
BrokenReplicas promoted_among(BrokenReplicas replicas, const Providers& after);

/// Those that the cluster would promote after `change`. A change that cannot be applied promotes
/// none. This costs little while no agent reports a broken replica.
BrokenReplicas promoted_by(const cib::Change& change, const cib_edit::Snapshot& at);

/// "node2 (the connection to the primary is down)"
std::string node_and_cause(const BrokenReplica& replica);
/// "the broken replica of db-clone on node2 (the connection to the primary is down)"
std::string replicas_text(const BrokenReplicas& replicas);
/// "the broken replica of … would be promoted, which can lose acknowledged writes"
std::string promotion_risk_text(const BrokenReplicas& replicas);
/// The same, followed by the remedy for a refused command.
std::string promotion_refusal_text(const BrokenReplicas& replicas);

}  // namespace mainstay::forecast
