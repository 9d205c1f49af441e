// SPDX-License-Identifier: Apache-2.0
// Which drills are safe to run, and what the cluster would do in each.
#pragma once

#include "core/operations/drill_record.h"

namespace mainstay::operations {

struct DrillPlan {
  DrillTarget target;
  /// For Fault::resource: the resource is stopped on its node, and a monitor must detect that.
  /// Otherwise a failure is only recorded, and the cluster stops the dependent resources first.
  bool stops_resource = false;
  Strings actions = {};
  Strings fenced = {};
  Strings fenced_primaries = {};  ///< the resources that are promoted on those nodes
  std::string obstacle = {};      ///< why the drill must not run; empty: it may
  /// The obstacle is no fault of the cluster: the drill must run on another node, for example.
  bool is_inapplicable = false;
  forecast::BrokenReplicas broken = {};  ///< those that the drill may need as the primary
};

/// Why no drill may run now; empty if the cluster is healthy.
Strings degradations(const forecast::Situation& cluster);

/// `target.node` may be empty for a resource. `has_node_access`: the caller can run node commands.
/// `is_forced`: the promotion of a broken replica is no obstacle.
/// Errors: Errc::not_found for an unknown node, and for a resource that is not an active primitive
/// or group.
Result<DrillPlan> plan_drill(const forecast::Situation& cluster, DrillTarget target,
                             bool has_node_access, bool is_forced = false);

/// `current`, with an obstacle if it would do more than the administrator has confirmed in
/// `agreed`. Earlier drills of a series move resources, and some agents do not allow their return.
DrillPlan limit_to_agreed(DrillPlan current, const DrillPlan& agreed);

/// A failure of one resource of each agent, a standby of each node that provides a service, and the
/// fencing of each node.
std::vector<DrillTarget> drill_series(const forecast::Situation& cluster);

}  // namespace mainstay::operations
