# SPDX-License-Identifier: Apache-2.0
mainstay_library(scheduler
  SOURCES
    schedule.cpp setbacks.cpp simulator.cpp
    read/bundles.cpp read/clones.cpp read/colocations.cpp read/constraints.cpp
    read/digests.cpp read/fail_count.cpp read/failure_policy.cpp read/fenceable.cpp read/history_entry.cpp
    read/history_expiry.cpp read/history_finish.cpp read/history_migration.cpp read/history_owner.cpp
    read/history_read.cpp read/history_state.cpp read/locations.cpp read/lookup.cpp read/node_health.cpp
    read/node_states.cpp read/nodes.cpp read/operations.cpp read/options.cpp
    read/orders.cpp read/reader.cpp read/remotes.cpp read/requirements.cpp read/resources.cpp
    read/tickets.cpp read/upgrade.cpp
    place/assign_clone.cpp place/assign_group.cpp place/assign_instances.cpp place/assign_primitive.cpp
    place/assignment.cpp place/bundle.cpp place/colocation.cpp place/colocation_effect.cpp
    place/colocation_lists.cpp place/colocation_pull.cpp place/instance_order.cpp place/node_criteria.cpp
    place/node_order.cpp place/node_value.cpp place/placement.cpp place/promotion.cpp place/utilization.cpp
    act/action_table.cpp act/apply_orderings.cpp act/changed_parameters.cpp act/collective_actions.cpp
    act/collective_flags.cpp act/constraint_orderings.cpp act/contradictions.cpp act/effects.cpp act/graph.cpp
    act/graph_inputs.cpp act/interleaving.cpp act/internal_orderings.cpp act/migration.cpp
    act/node_actions.cpp act/notifications.cpp act/plan.cpp act/probe_orderings.cpp act/probes.cpp
    act/propagation.cpp act/recurring.cpp act/remote_orderings.cpp act/role_changes.cpp act/summary.cpp
    act/transition.cpp
    read/remote_marks.cpp read/unprobed.cpp
    place/colocation_shortcuts.cpp act/member_index.cpp act/open_edges.cpp used_attributes.cpp
    read/name_index.cpp read/rule_matcher.cpp
  DEPENDS mainstay_base mainstay_model mainstay_cib PkgConfig::pugixml)
mainstay_inline_freely(mainstay_scheduler)
