// SPDX-License-Identifier: Apache-2.0
// The rules of the planner. README.md explains them, and planner.cpp has their order.
#pragma once

#include "core/planner/draft.h"

namespace mainstay::planner {

/// Corrects the faults of Pacemaker's graphs that no wait can correct.
void repair(model::TransitionGraph& graph);

// busy_sets.cpp
Waits for_busy_sets(const Draft& draft);
Waits for_interrupted_actions(const Draft& draft);

// returning_daemons.cpp
Waits for_returning_daemons(const Draft& draft);

// impossible_actions.cpp
Waits for_impossible_actions(const Draft& draft);

// between_sets.cpp
Waits for_capacity(const Draft& draft);
Waits for_departures(const Draft& draft);
Waits for_connections(const Draft& draft);
Waits for_renamed_resources(const Draft& draft);

// missing_orderings.cpp
Waits for_promotions(const Draft& draft);
Waits for_migration_targets(const Draft& draft);
Waits for_containers(const Draft& draft);

// migration_sources.cpp
Waits for_migration_sources(const Draft& draft);
Waits for_forgotten_migrations(const Draft& draft);

// unprobed_resources.cpp
Waits for_unprobed_resources(const Draft& draft);
Waits for_restarted_nodes(const Draft& draft);
Indices probes_of_restarted_nodes(const Draft& draft);
/// Those of them that for_restarted_nodes() waits for.
Indices probes_after_restart(const Draft& draft);

// unseen_nodes.cpp
Waits for_unseen_remotes(const Draft& draft);
Waits for_unseen_hosts(const Draft& draft);
Waits for_uncertain_remotes(const Draft& draft);

/// The fencing of a guest has no agent. It follows the stop of the guest's container.
inline bool fences_guest(const GraphAction& action) {
  return action.kind == model::ActionKind::pseudo && action.meta.contains("stonith_action");
}

/// A remote node's watchdog resets it if it has no connection for long, so these actions are
/// urgent.
inline bool opens_connection(const GraphAction& action) {
  return is_of_connection(action) && !action.meta.contains("container") &&
         (is_probe(action) || action.task == Task::start);
}

inline bool is_any(const GraphAction& /*action*/) {
  return true;
}

inline void append(Indices& to, const Indices& more) {
  to.insert(to.end(), more.begin(), more.end());
}

}  // namespace mainstay::planner
