// SPDX-License-Identifier: Apache-2.0
// The state in which the cluster would settle after an event, computed by the real scheduler.
#pragma once

#include <set>

#include "core/cib/document.h"
#include "core/forecast/assumptions.h"
#include "core/forecast/replicas.h"
#include "core/forecast/services.h"
#include "core/model/cluster_status.h"
#include "core/model/transition_graph.h"

namespace mainstay::forecast {

struct Forecast {
  model::TransitionGraph first_transition;
  Strings actions;         ///< "Move Web (node1 -> node2)"; fence devices are left out
  Strings fenced;          ///< the nodes that the cluster would fence
  Strings fencing_faults;  ///< why that fencing is impossible or likely to fail
  Strings retries;         ///< "Web on node1": the attempts of self-healing, assumed to succeed
  Providers after;
  Strings lost;  ///< the services that are up now and would stay down
};

/// Applies `event` to `cib`, then simulates transitions in it until none has actions.
/// Errors: those of assume() and of reading the CIB.
Result<Forecast> settle(cib::Document& cib, const Assumptions& event, LocalTime now);

/// The same on a copy.
Result<Forecast> settle_copy(cib::Document cib, const Assumptions& event, LocalTime now);

/// The nodes whose loss would leave the other members without quorum. It assumes that corosync
/// expects the votes of all configured nodes.
std::set<std::string> needed_for_quorum(const model::ClusterStatus& cluster);
/// The same, but empty if that assumption is in doubt, or if the node is alone.
std::set<std::string> surely_needed_for_quorum(const model::ClusterStatus& cluster);
/// Adds the loss of quorum if the lost node causes it, unless `event` has its own assumption.
Assumptions with_quorum(Assumptions event, const model::ClusterStatus& cluster);

/// The facts from which drills, rolling reboots and the failover check are planned.
struct Situation {
  const cib::Document& cib;
  const model::ClusterState& state;  ///< read from `cib`
  LocalTime now = {};
  std::string local_node = {};
  std::set<std::string> needed_for_quorum = {};
  bool is_device_silent = false;  ///< see model::ClusterStatus
  BrokenReplicas broken = {};

  /// False if no-quorum-policy=ignore makes quorum irrelevant.
  bool loses_quorum_without(const std::string& node) const {
    return needed_for_quorum.contains(node) &&
           state.options.quorum_policy != model::QuorumPolicy::ignore;
  }
};

}  // namespace mainstay::forecast
