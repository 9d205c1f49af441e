// SPDX-License-Identifier: Apache-2.0
// Runs one drill: causes the fault, measures the outages and restores the previous state.
#pragma once

#include "core/hosts/cluster_hosts.h"
#include "core/operations/drill_report.h"
#include "core/procedures/observation.h"

namespace mainstay::cli {

/// The plans for `targets`, or for the default series if there are none.
/// Errors: Errc::conflict if the cluster is degraded, and those of operations::plan_drill().
Result<std::vector<operations::DrillPlan>> plan_drills(const Snapshot& at,
                                                       std::vector<operations::DrillTarget> targets,
                                                       bool is_forced);

struct DrillOptions {
  Way way = Way::automatic;
  bool fails_back = true;
  bool is_series = false;  ///< A drill that no longer applies is skipped, not refused.
};

/// Plans the drill again first, and does not run it if the cluster no longer allows `agreed`.
operations::DrillResult run_drill(const Invocation& invocation, ClusterWatch& watch,
                                  const operations::DrillPlan& agreed, const DrillOptions& options);

/// Ends the fault of a recorded drill, waits for its node, and removes the record. The record stays
/// if the fault has not ended.
Status restore_after_drill(const Invocation& invocation, ClusterWatch& watch,
                           const operations::DrillTarget& target, Way way);

}  // namespace mainstay::cli
