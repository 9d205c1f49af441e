// SPDX-License-Identifier: Apache-2.0
// The scheduler's input to the history: the services, and the reasons for stopping them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/cib/document.h"
#include "core/history/fact.h"
#include "core/model/transition_graph.h"

namespace mainstay::model {
struct ClusterState;
}
namespace mainstay::scheduler {
struct PlacementTrace;
}

namespace mainstay::history {

struct ServiceState {
  /// The node and the name in the operation history of each instance that provides the service.
  std::set<std::pair<std::string, std::string>> instances;
  std::string top;
  std::string stack;
  State when_down = State::stopped;  ///< its state without instances
  bool is_cloned = false;
  bool is_unmonitored = false;  ///< in maintenance mode, or on a node without mainstayd

  State state() const;
  bool operator==(const ServiceState&) const = default;
};

/// By forecast::Service::name(). It includes disabled resources and fence devices.
using Inventory = std::map<std::string, ServiceState>;

/// If the cluster is not idle, a stopped service that awaits a probe is State::unknown.
/// Errors: those of read_cluster_state(), and a lack of memory.
Result<Inventory> read_inventory(const cib::Document& cib, LocalTime now, bool is_idle);

/// "because …" for each resource that the graph stops, moves, restarts or demotes. The keys are
/// those of controller::Reasons.
std::map<std::string, std::string> withdrawal_reasons(const model::ClusterState& state,
                                                      const scheduler::PlacementTrace& trace,
                                                      const model::TransitionGraph& graph);

}  // namespace mainstay::history
