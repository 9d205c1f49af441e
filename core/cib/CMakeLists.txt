# SPDX-License-Identifier: Apache-2.0
mainstay_library(cib
  SOURCES accepted.cpp stored_level.cpp access.cpp apply.cpp change_text.cpp check_text.cpp data_records.cpp digest.cpp document.cpp duration.cpp edit.cpp history.cpp options.cpp parse.cpp patch.cpp path.cpp print.cpp query.cpp redaction.cpp transient.cpp
    validate.cpp validate_ids.cpp validate_structure.cpp validate_values.cpp value_kind.cpp node_names.cpp unchanged_since.cpp evidence.cpp unfinished.cpp node_state.cpp kept_failures.cpp lineage.cpp saved_configurations.cpp shutdown_locks.cpp relations.cpp tickets.cpp unseen_nodes.cpp
    value_changes.cpp excerpt.cpp remote_nodes.cpp remote_rights.cpp id_index.cpp unfencing.cpp serving.cpp
    attribute_sets.cpp clock.cpp date.cpp failures.cpp managed_units.cpp older_names.cpp previous_settings.cpp properties.cpp rules.cpp settings.cpp templates.cpp
  DEPENDS mainstay_base mainstay_model PkgConfig::pugixml)
target_link_libraries(mainstay_cib PRIVATE mainstay_hashes)
mainstay_inline_freely(mainstay_cib)
