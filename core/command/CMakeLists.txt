# SPDX-License-Identifier: Apache-2.0
# The project that `agent new` writes, as it lies in agents/template, inside of the program.
set(agent_template_files "")
foreach(file CMakeLists.txt.in README.md.in agent.cpp.in)
  file(READ agents/template/${file} text)
  string(REGEX REPLACE "[.]in$" "" name ${file})
  string(APPEND agent_template_files "    {\"${name}\", R\"=====(${text})=====\"},\n")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS agents/template/${file})
endforeach()
file(READ agents/template.cpp.in text)
string(REPLACE "@agent_template_files@" "${agent_template_files}" text "${text}")
file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/agent_template.cpp CONTENT "${text}")

mainstay_library(command
  SOURCES cib_index.cpp command.cpp option_check.cpp shared_addresses.cpp snapshot.cpp unsupported.cpp words.cpp
          agents/description.cpp agents/project.cpp ${CMAKE_CURRENT_BINARY_DIR}/agent_template.cpp
          crm/cib_changes.cpp crm/codes.cpp crm/daemon_metadata.cpp crm/fence_history.cpp crm/fence_registration.cpp crm/injections.cpp crm/iso8601.cpp crm/mon_sections.cpp crm/mon_text.cpp crm/mon_xml.cpp
          crm/resource_queries.cpp crm/result.cpp crm/simulation_xml.cpp
          catalog/attributes.cpp catalog/cluster.cpp catalog/commands.cpp catalog/completion.cpp catalog/constraint.cpp catalog/formats.cpp catalog/labels.cpp catalog/node.cpp catalog/property.cpp
          catalog/resource.cpp catalog/stonith.cpp
          edit/acls.cpp edit/alerts.cpp edit/attributes.cpp edit/bans.cpp edit/bundles.cpp edit/clones.cpp edit/constraint_parts.cpp edit/constraints.cpp
          edit/create_arguments.cpp edit/create_resource.cpp edit/defaults.cpp edit/fencing_levels.cpp edit/groups.cpp edit/history.cpp edit/locations.cpp
          edit/new_problems.cpp edit/nodes.cpp edit/operations.cpp edit/resource_sets.cpp edit/resources.cpp edit/rule.cpp edit/settings.cpp edit/tags.cpp
          hosts/backup.cpp hosts/cluster.cpp hosts/import.cpp hosts/quorum_device.cpp hosts/sbd.cpp
          show/advice.cpp show/audit.cpp show/change_plan.cpp show/constraint_text.cpp show/decision_text.cpp show/events.cpp show/explain.cpp show/fencing_faults.cpp show/fencing_text.cpp show/import_text.cpp show/journal.cpp show/properties.cpp show/reason_text.cpp show/relations.cpp show/config_json.cpp show/constraint_commands.cpp show/resource_commands.cpp show/resource_text.cpp show/rule_state.cpp show/section_commands.cpp show/section_text.cpp
          show/status_json.cpp show/status_view.cpp show/typed_words.cpp show/verdict.cpp show/verify.cpp show/what_if.cpp hosts/verbs.cpp
          catalog/older_words.cpp catalog/resource_status.cpp catalog/sites.cpp edit/tickets.cpp hosts/booth.cpp hosts/recovery_sites.cpp show/moves.cpp show/places.cpp
          conditional_change.cpp instance_limits.cpp edit/replacement.cpp active_history.cpp edit/unit_triggers.cpp show/fencing_forecast.cpp
  DEPENDS mainstay_base mainstay_model mainstay_cib mainstay_agent mainstay_control mainstay_fencing mainstay_scheduler
          mainstay_report PkgConfig::pugixml)
target_link_libraries(mainstay_command PRIVATE nlohmann_json::nlohmann_json)
