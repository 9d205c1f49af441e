// SPDX-License-Identifier: Apache-2.0
// The details that agents report about active instances, and the replicas that are broken.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/cib_edit/cib_change.h"
#include "core/cib_edit/snapshot.h"
#include "core/forecast/assumptions.h"
#include "core/forecast/services.h"
#include "core/model/agent_details.h"
#include "core/model/data_standing.h"

namespace mainstay::forecast {

struct InstanceDetails {
  int resource = -1;  ///< the index of a primitive
  std::string node;
  model::AgentDetails details;
};

/// Of the active instances on online nodes outside maintenance mode, in the order of the resources.
std::vector<InstanceDetails> details_of(const model::ClusterState& state,
                                        const model::PrivateAttributes& reports);

/// Whether the instance works, and is an unpromoted one of a promotable clone.
bool is_replica(const model::ClusterState& state, const model::Resource& instance);

/// A replica whose promotion could lose data.
struct BrokenReplica {
  enum class Cause : std::uint8_t {
    reported,   ///< by its agent
    unchecked,  ///< its agent is known to need a check, and nothing reports one
    recorded,   ///< only the data record shows it
  };
  std::string clone;  ///< the ID of the outermost resource
  std::string node;
  std::string summary;
  std::string primitive = {};
  Cause cause = Cause::reported;
  /// None if the cluster would promote it regardless of a record.
  std::optional<model::DataStanding> standing = {};
  bool allows_data_loss = false;
  std::string primary = {};  ///< Only for a replica that does not run yet: the primary's node.

  bool is_barred() const { return standing == model::DataStanding::outdated; }
};
using BrokenReplicas = std::vector<BrokenReplica>;

/// Only of clones with a promoted instance, because no other replica has a source to follow.
BrokenReplicas broken_replicas(const model::ClusterState& state,
                               const model::PrivateAttributes& reports);

/// Those that are promoted in `after`.
BrokenReplicas promoted_among(BrokenReplicas replicas, const Providers& after);

/// The same, and those whose clone has no primary in `after` because their record forbids it.
BrokenReplicas relied_on(BrokenReplicas replicas, const Providers& after);

/// Of the running cluster. This costs little if no resource can have one.
BrokenReplicas broken_replicas(const cib_edit::Snapshot& at);

/// Those that the cluster would promote after `change`, or would need for a primary. It includes
/// outdated replicas that do not run yet. A change that cannot be applied promotes none.
BrokenReplicas promoted_by(const cib::Change& change, const cib_edit::Snapshot& at);

/// Those that the cluster would promote after a stop of these nodes, or would need for a primary.
BrokenReplicas needed_without(const Strings& nodes, const cib_edit::Snapshot& at);

/// A warning for each primary that `change` replaces, and whose agent reports a detail such as
/// empties_unlogged_tables.
Strings switchover_losses(const cib::Change& change, const cib_edit::Snapshot& at,
                          const Assumptions& events = {});

/// The edits that let the cluster promote these replicas.
cib::Change acceptance_of_loss(const cib::Document& cib, const BrokenReplicas& replicas);

/// Completes a change that promotes these replicas. Errors: it does, and is not forced.
Status accept_if_forced(cib_edit::CibChange& change, const cib::Document& cib,
                        const BrokenReplicas& promoted, bool is_forced);

/// For `resource accept-loss`. Errors: no record keeps that replica from replacing a lost primary.
Result<cib_edit::CibChange> accept_loss(const cib_edit::Snapshot& at, const std::string& id,
                                        const std::string& node);

/// The nodes whose working replicas a record keeps from the promotion, if the clone has no primary.
Strings withheld_replicas(const model::ClusterState& state, const model::Resource& clone);

/// "node2 (the connection to the primary is down)"
std::string node_and_cause(const BrokenReplica& replica);
/// "the broken replica of db-clone on node2 (the connection to the primary is down)"
std::string replicas_text(const BrokenReplicas& replicas);
/// "the broken replica of … would be promoted, which can lose acknowledged writes"
std::string promotion_risk_text(const BrokenReplicas& replicas);
/// The same, followed by the remedy for a refused command.
std::string promotion_refusal_text(const BrokenReplicas& replicas);

}  // namespace mainstay::forecast
