// SPDX-License-Identifier: Apache-2.0
// Waits until the result of a change is reached and holds.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "core/client/invocation.h"
#include "core/model/cluster_state.h"

namespace mainstay::cli {

struct Awaited {
  std::set<std::string> started;  ///< the resources that the change should have started
  /// Waits until the cluster is idle, at most for the given time, and reads its state.
  std::function<Result<Snapshot>(Duration)> load_when_idle;
  /// Errors: why that state is not the requested one.
  std::function<Status(const Snapshot&, const model::ClusterState&)> judge;
};

/// Returns the last verdict of `awaited.judge`. Processes must survive their first seconds, and an
/// agent gets time to choose its primary.
Status await_lasting_outcome(const Invocation& invocation, Duration limit, const Awaited& awaited);

/// A verdict for Awaited::judge. Errors: one of `started` does not run or has no primary, although
/// it is enabled and managed.
Status check_started(const model::ClusterState& state, std::set<std::string> started);

}  // namespace mainstay::cli
