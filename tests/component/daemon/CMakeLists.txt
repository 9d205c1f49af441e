# SPDX-License-Identifier: Apache-2.0
mainstay_test(component_daemon LABEL component TIMEOUT 400 COST 100 SOURCES alerts_test.cpp cib_writer_test.cpp metrics_test.cpp peer_test.cpp cluster_engine_test.cpp crm_tools_test.cpp ctl_test.cpp crm_clients_test.cpp
  agent_reports_test.cpp daemon_test.cpp daemon_process.cpp versions_test.cpp safe_changes_test.cpp config_file_test.cpp control_socket_test.cpp
  guarded_units_test.cpp holds_test.cpp agent_records_test.cpp
  DEPENDS mainstay_daemon)
target_compile_definitions(component_daemon PRIVATE
  MAINSTAYD_PROGRAM="$<TARGET_FILE:mainstayd>"
  MAINSTAY_PROGRAM_DIRECTORY="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}"
  TEST_PLUGIN_DIR="${CMAKE_BINARY_DIR}/tests/plugins"
  MAINSTAY_TOOLS_DIRECTORY="${CMAKE_BINARY_DIR}/crm"
  MAINSTAY_AGENT_DIRECTORY="${MAINSTAY_AGENT_OUTPUT_DIRECTORY}")
add_dependencies(component_daemon mainstay mainstayd mainstay-agent-host mainstay-ocf mainstay-alert mainstay-metrics mainstay-cib-writer mainstay_plugin_dummy
  mainstay_plugin_ipaddr2 mainstay_plugin_fence_ipmilan test_plugins
  mainstay_plugin_ping mainstay_plugin_stateful)
