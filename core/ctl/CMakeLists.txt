# SPDX-License-Identifier: Apache-2.0
find_package(BZip2 REQUIRED)
add_library(mainstay_bzip2 INTERFACE)
target_link_libraries(mainstay_bzip2 INTERFACE BZip2::BZip2)
mainstay_may_be_carried(mainstay_bzip2 libbz2.a)

# What its tests can reach of the program.
mainstay_library(ctl
  SOURCES cib_file.cpp corosync_view.cpp this_host.cpp unit_state.cpp
  DEPENDS mainstay_command mainstay_base mainstay_cib mainstay_membership)
target_link_libraries(mainstay_ctl PRIVATE mainstay_bzip2 nlohmann_json::nlohmann_json)

mainstay_library(simulate
  SOURCES simulate.cpp
  DEPENDS mainstay_ctl mainstay_command mainstay_base mainstay_cib mainstay_model mainstay_scheduler mainstay_report PkgConfig::pugixml)

mainstay_program(mainstay DESTINATION ${CMAKE_INSTALL_BINDIR} SOURCES
  agent_commands.cpp agent_list_commands.cpp agent_descriptions.cpp agent_verdict.cpp archive.cpp bodies.cpp cib_access.cpp cib_commands.cpp cluster_commands.cpp cluster_hosts.cpp cluster_setup.cpp
  completion_commands.cpp config_commands.cpp conformance_run.cpp corosync_commands.cpp crm/answer.cpp crm/attrd_updater.cpp crm/cibadmin.cpp crm/cibsecret.cpp crm/crm_attribute.cpp crm/crm_diff.cpp crm/crm_error.cpp crm/crm_mon.cpp crm/crm_node.cpp crm/crm_report.cpp crm/crm_resource.cpp crm/crm_rule.cpp
  crm/crm_shadow.cpp crm/crm_simulate.cpp crm/crm_standby.cpp crm/crm_ticket.cpp crm/crm_verify.cpp crm/crmadmin.cpp crm/dlm_stonith.cpp crm/iso8601.cpp crm/pacemaker_daemons.cpp crm/resource_agents.cpp crm/resource_changes.cpp crm/resource_queries.cpp crm/stonith_admin.cpp
  crm/tool.cpp daemon_client.cpp import_commands.cpp invocation.cpp main.cpp plan_commands.cpp process.cpp program.cpp quorum_device.cpp relocation.cpp
  resource_commands.cpp secret_commands.cpp secrets.cpp status_commands.cpp stonith_commands.cpp temporary_directory.cpp test_host.cpp planned.cpp from_afar.cpp
  gates.cpp hidden_input.cpp host_commands.cpp journals.cpp late_libm.cpp sbd_commands.cpp uidgid_commands.cpp
  booth_commands.cpp checkpoint_commands.cpp qdevice_commands.cpp recovery_commands.cpp confirmation.cpp
  DEPENDS mainstay_command mainstay_ctl mainstay_simulate mainstay_membership mainstay_store mainstay_ocf_compat mainstay_executor mainstay_conformance mainstay_remote
          nlohmann_json::nlohmann_json)
mainstay_carries_libraries(mainstay)
target_link_options(mainstay PRIVATE -Wl,--wrap=fmod) # late_libm.cpp
add_dependencies(mainstay mainstay-tls)
target_compile_definitions(mainstay PRIVATE
  MAINSTAY_VERSION="${PROJECT_VERSION}"
  MAINSTAY_LIBEXEC_DIR="${CMAKE_INSTALL_FULL_LIBEXECDIR}/mainstay")

# Its parts are those of the command that ask the daemon.
mainstay_program(mainstay-metrics DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES metrics/main.cpp daemon_client.cpp process.cpp
  DEPENDS mainstay_command mainstay_metrics mainstay_control Boost::headers)
mainstay_carries_libraries(mainstay-metrics)
target_compile_definitions(mainstay-metrics PRIVATE MAINSTAY_LIBEXEC_DIR="${CMAKE_INSTALL_FULL_LIBEXECDIR}/mainstay")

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
