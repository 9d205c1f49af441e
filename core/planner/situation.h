// SPDX-License-Identifier: Apache-2.0
// What the planner must know besides the CIB. A forecast uses the defaults.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/cib/relations.h"
#include "core/model/transition_graph.h"
#include "core/planner/migrations.h"

namespace mainstay::planner {

/// An action of an earlier transition that is in flight, or that is still to run.
struct Unfinished {
  std::string key{};
  model::GraphAction action{};
  bool is_in_flight = true;
  /// Its transition is outdated or unknown, and starts no further action.
  bool is_outdated = true;
  /// The scheduler must run again when the set of its resource is idle.
  bool needs_next_plan = true;
  /// Those under which it was planned; null if they are the present ones.
  std::shared_ptr<const cib::Relations> relations{};
};

/// Whether nodes that must be fenced can be.
struct Fencings {
  struct Running {
    std::string id;
    std::string action;
  };
  std::map<std::string, Running> running{};           ///< by target
  std::map<std::string, std::string> failed{};        ///< why, by target: not tried again for now
  std::map<std::string, std::string> not_unfenced{};  ///< why a node must stay cut off
  std::map<std::string, std::string> awaited{};       ///< why a missing node is not fenced yet
};

/// A corosync member whose daemon has never joined this cluster.
struct UnseenHost {
  std::string name;
  bool is_probed_later = false;  ///< The graph has its probes, unless an option omits them.
};

struct Situation {
  std::vector<Unfinished> unfinished{};
  /// No action can be sent to these nodes.
  std::set<std::string> without_executor{};
  /// Those of them whose daemon either returns or is fenced within a limited time.
  std::set<std::string> returning{};
  /// A daemon was lost only a moment ago, and is probably restarting.
  bool is_restart_likely = false;
  /// The history of these nodes was erased while they kept their resources.
  std::set<std::string> restarted{};
  /// The guests whose connection cannot start until their container restarts.
  std::set<std::string> lost_guests{};
  /// The cluster node that runs the container, by active guest or replica.
  std::map<std::string, std::string> hosts{};
  std::vector<UnseenHost> unseen_hosts{};
  /// A cluster node was lost, and its remote nodes are neither connected nor fenced yet.
  bool has_uncertain_remotes = false;
  Fencings fencings{};
  Migrations migrations{};
};

/// After "node1 must be fenced, and": why it is not, and what an operator can do.
std::string failed_fencing_text(const std::string& node, const std::string& reason);

}  // namespace mainstay::planner
