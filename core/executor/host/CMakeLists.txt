# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(capng REQUIRED IMPORTED_TARGET libcap-ng)
mainstay_library(agent_host
  SOURCES action_runner.cpp catalog_json.cpp confinement.cpp installed.cpp inventory.cpp parameter_kinds.cpp plugin_library.cpp secrets.cpp server.cpp watch_loop.cpp watches.cpp
          action_log.cpp exit_watch.cpp health_checks.cpp leftovers.cpp process_table.cpp script_services.cpp service_record.cpp stop_repetition.cpp subreaper.cpp
          action_record.cpp exclusive_runner.cpp process_mark.cpp bundle_containers.cpp connection_agent.cpp replica_runtime.cpp
          digest.cpp fence_plugin.cpp installed_script.cpp inventory_cache.cpp script_code.cpp script_rules.cpp successors.cpp
          cluster_records.cpp crash_report.cpp
  DEPENDS mainstay_base mainstay_http mainstay_model mainstay_agent mainstay_ocf_compat mainstay_executor mainstay_remote_key
          mainstay_ipc mainstay_corosync_conf)
target_link_libraries(mainstay_agent_host PRIVATE PkgConfig::capng mainstay_hashes Boost::headers ${CMAKE_DL_LIBS} Threads::Threads)
mainstay_program(mainstay-agent-host DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES main.cpp DEPENDS mainstay_agent_host)
# Alone, as packages of another kind have another folder: only this is compiled again for them.
set_source_files_properties(installed.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS MAINSTAY_AGENT_DIR="${CMAKE_INSTALL_FULL_LIBDIR}/mainstay/agents")
# Native agents for other cluster managers.
mainstay_program(mainstay-ocf DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/mainstay
  SOURCES ocf_main.cpp DEPENDS mainstay_agent_host)
