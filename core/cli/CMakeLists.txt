# SPDX-License-Identifier: Apache-2.0
find_package(BZip2 REQUIRED)
add_library(mainstay_bzip2 INTERFACE)
target_link_libraries(mainstay_bzip2 INTERFACE BZip2::BZip2)
mainstay_may_be_carried(mainstay_bzip2 libbz2.a)

# The project that `agent new` writes, as it lies in agents/template, inside of the program.
set(agent_template_files "")
foreach(file CMakeLists.txt.in README.md.in agent.c.in agent.cpp.in agent.py.in agent.sh.in)
  file(READ agents/template/${file} text)
  string(REGEX REPLACE "[.]in$" "" name ${file})
  string(APPEND agent_template_files "    {\"${name}\", R\"=====(${text})=====\"},\n")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS agents/template/${file})
endforeach()
file(READ agents/template.cpp.in text)
string(REPLACE "@agent_template_files@" "${agent_template_files}" text "${text}")
file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/agent_template.cpp CONTENT "${text}")

mainstay_library(cli
  SOURCES context/agent_descriptions.cpp context/cib_access.cpp context/cib_file.cpp context/command.cpp context/conditional_change.cpp
          context/remote_session.cpp context/hidden_input.cpp context/invocation.cpp context/output.cpp context/planned.cpp
          context/acting_user.cpp context/name_suggestion.cpp
          context/temporary_directory.cpp
          nodes/archive.cpp nodes/backup.cpp nodes/booth.cpp nodes/cluster.cpp nodes/cluster_hosts.cpp nodes/confirmation.cpp
          nodes/gates.cpp nodes/import.cpp nodes/journals.cpp nodes/quorum_device.cpp nodes/recovery_sites.cpp nodes/sbd.cpp
          nodes/pcsd_files.cpp nodes/secrets.cpp nodes/ssh.cpp nodes/this_host.cpp nodes/unit_state.cpp nodes/verbs.cpp
          agents/agent_verdict.cpp agents/checks.cpp agents/conformance_run.cpp agents/description.cpp agents/metadata_rules.cpp
          agents/project.cpp agents/test_environment.cpp agents/test_host.cpp agents/unit_activation.cpp agents/verdict.cpp
          commands/agent.cpp commands/agents.cpp commands/attributes.cpp commands/booth.cpp commands/checkpoint.cpp commands/cib.cpp
          commands/cluster.cpp commands/cluster_services.cpp commands/cluster_setup.cpp commands/commands.cpp commands/completion.cpp
          commands/completion_scripts.cpp commands/config.cpp commands/constraint.cpp commands/corosync.cpp commands/corosync_view.cpp
          commands/dr.cpp commands/formats.cpp commands/help.cpp commands/host.cpp commands/import.cpp commands/labels.cpp commands/node.cpp
          commands/older_syntax.cpp commands/pcs_version.cpp commands/plan.cpp commands/property.cpp commands/qdevice.cpp commands/quorum_device.cpp
          commands/resource_definition.cpp commands/resource_edits.cpp commands/resource_relocation.cpp commands/resource_secret.cpp
          commands/resource_status.cpp commands/sbd.cpp commands/simulate.cpp commands/status.cpp commands/stonith.cpp
          commands/stonith_devices.cpp commands/uidgid.cpp
          crm/answer.cpp crm/attrd_updater.cpp crm/cibadmin.cpp crm/cibsecret.cpp crm/crm_attribute.cpp crm/crm_diff.cpp crm/crm_error.cpp
          crm/crm_mon.cpp crm/crm_node.cpp crm/crm_report.cpp crm/crm_resource.cpp crm/crm_rule.cpp crm/crm_shadow.cpp crm/crm_simulate.cpp
          crm/crm_standby.cpp crm/crm_ticket.cpp crm/crm_verify.cpp crm/crmadmin.cpp crm/daemon_metadata.cpp crm/dates.cpp
          crm/dlm_stonith.cpp crm/injections.cpp crm/iso8601.cpp crm/pacemaker_daemons.cpp crm/resource_agents.cpp crm/resource_changes.cpp
          crm/name_pattern.cpp crm/resource_attributes.cpp crm/resource_failure.cpp crm/option_lists.cpp crm/pacemaker_version.cpp
          crm/resource_queries.cpp crm/resource_text.cpp crm/simulation_xml.cpp crm/stonith_admin.cpp crm/tool.cpp
          program.cpp commands/status_query.cpp ${CMAKE_CURRENT_BINARY_DIR}/agent_template.cpp
          nodes/root_service.cpp operations/delegation.cpp operations/host_inspection.cpp operations/port_probe.cpp
          operations/preflight.cpp operations/resource_inspection.cpp operations/observation.cpp operations/drill_run.cpp
          operations/rolling_reboot.cpp commands/check.cpp commands/cluster_reboot.cpp commands/drill.cpp
          context/change_wait.cpp commands/graph.cpp commands/status_monitoring.cpp
          operations/file_plan.cpp operations/file_apply.cpp commands/apply.cpp
          commands/events.cpp commands/view.cpp nodes/checkpoints.cpp operations/node_records.cpp nodes/remote_hosts.cpp commands/remote_nodes.cpp
  DEPENDS mainstay_report mainstay_cib_store mainstay_corosync_conf mainstay_membership mainstay_executor mainstay_linux mainstay_ocf_compat
          mainstay_api_transport mainstay_config_yaml mainstay_remote_key)
mainstay_embed_script(mainstay_cli nodes/orders.sh mainstay::cli orders_script)
target_link_libraries(mainstay_cli PRIVATE mainstay_bzip2)
target_compile_definitions(mainstay_cli PRIVATE MAINSTAY_VERSION="${PROJECT_VERSION}")

mainstay_program(mainstay DESTINATION ${CMAKE_INSTALL_BINDIR} SOURCES main.cpp late_libm.cpp DEPENDS mainstay_cli)
mainstay_carries_libraries(mainstay)
target_link_options(mainstay PRIVATE -Wl,--wrap=fmod) # late_libm.cpp
if(NOT MAINSTAY_DEMO)
  add_dependencies(mainstay mainstay-tls)
endif()

# Under the names of Pacemaker's tools and daemons, for agents only: a host may have those as well.
set(tools crm_attribute crm_master attrd_updater crm_node pacemakerd crm_resource crm_mon cibadmin crm_standby
    crm_failcount crm_ticket crm_simulate stonith_admin crm_diff crm_error crm_report crm_verify crm_shadow crm_rule crmadmin iso8601 cibsecret)
set(daemons pacemaker-based pacemaker-controld pacemaker-fenced pacemaker-schedulerd)
set_property(GLOBAL PROPERTY MAINSTAY_PACEMAKER_TOOLS ${tools})
set_property(GLOBAL PROPERTY MAINSTAY_PACEMAKER_DAEMONS ${daemons})
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/crm)
# dlm_stonith is not among the tools: /usr/sbin/dlm_stonith belongs to DLM's package.
set(links ${tools} ${daemons} dlm_stonith)
foreach(tool ${links})
  if(NOT IS_SYMLINK ${CMAKE_BINARY_DIR}/crm/${tool}) # one that is made anew is missing for a moment, while tests may run
    file(CREATE_LINK ../bin/mainstay ${CMAKE_BINARY_DIR}/crm/${tool} SYMBOLIC)
  endif()
endforeach()
mainstay_install_links(${CMAKE_INSTALL_FULL_BINDIR}/mainstay DESTINATION ${CMAKE_INSTALL_FULL_LIBEXECDIR}/mainstay/crm NAMES ${links})
