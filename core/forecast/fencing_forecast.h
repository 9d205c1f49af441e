// SPDX-License-Identifier: Apache-2.0
// The devices that would fence a node. The forecast runs the real code (fencing::next) to its end,
// so that `plan`, `verify` and `import` cannot promise more than the cluster does.
#pragma once

#include <map>
#include <string>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"
#include "core/fencing/fencing_config.h"
#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"
#include "core/planner/situation.h"

namespace mainstay::forecast {

struct FencingForecast {
  /// Why the node cannot be fenced even if every device works; empty if it can.
  std::string impossible;
  /// Otherwise, why fencing would fail if the devices that failed their last start or monitor
  /// failed again; empty if it would still succeed.
  std::string doubtful;
};

/// `state` is the one that was read from `cib`. `places` selects the nodes that may run devices.
FencingForecast forecast_fencing(const cib::Document& cib, const model::ClusterState& state,
                                 const std::string& node, fencing::Places places);

/// The scheduler assumes that all fencing succeeds. This adds each fencing operation in `graph`
/// that is impossible to `fencings`. Returns a warning for each impossible or doubtful one.
Strings forecast_fencings(const model::TransitionGraph& graph, const cib::Document& cib,
                          const model::ClusterState& state, planner::Fencings& fencings);

/// The forecast for each enabled remote node, by name. An exact forecast reads all devices. After
/// the first 32 nodes, one is therefore made only if no device covers the node.
std::map<std::string, FencingForecast> forecast_remote_fencing(const cib::Document& cib,
                                                               const model::ClusterState& state);

}  // namespace mainstay::forecast
