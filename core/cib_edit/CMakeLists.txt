# SPDX-License-Identifier: Apache-2.0
mainstay_library(cib_edit
  SOURCES acls.cpp offline_nodes.cpp alerts.cpp attributes.cpp bans.cpp bundles.cpp cib_changes.cpp cib_index.cpp clones.cpp
          constraint_parts.cpp constraints.cpp create_arguments.cpp create_resource.cpp defaults.cpp fence_registration.cpp
          fencing_levels.cpp groups.cpp history.cpp instance_limits.cpp locations.cpp new_problems.cpp nodes.cpp operations.cpp
          option_check.cpp replacement.cpp resource_sets.cpp resources.cpp rule.cpp settings.cpp shared_addresses.cpp snapshot.cpp tags.cpp
          tickets.cpp remote_nodes.cpp words.cpp initial_cib.cpp
          redefinition.cpp file_lineage.cpp procedure_marks.cpp mistakes.cpp hazards.cpp promotion_hazards.cpp assignments.cpp overrides.cpp
  DEPENDS mainstay_base mainstay_model mainstay_cib mainstay_agent mainstay_ipc mainstay_scheduler PkgConfig::pugixml)
