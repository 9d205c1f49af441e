# SPDX-License-Identifier: Apache-2.0
mainstay_library(planner
  SOURCES between_sets.cpp busy_sets.cpp draft.cpp graph_repairs.cpp impossible_actions.cpp migration_sources.cpp missing_orderings.cpp
          planner.cpp returning_daemons.cpp unprobed_resources.cpp unseen_nodes.cpp
  DEPENDS mainstay_base mainstay_model mainstay_cib)
