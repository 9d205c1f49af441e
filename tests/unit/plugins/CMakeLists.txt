# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_plugins_ipaddr2 LABEL unit SOURCES announcer_test.cpp interface_choice_test.cpp ipaddr2_agent_test.cpp
  ALONE interface_choice_test.cpp
  DEPENDS mainstay_ipaddr2)
mainstay_test(unit_plugins_systemd LABEL unit SOURCES unit_control_test.cpp units_test.cpp DEPENDS mainstay_shared_systemd)
mainstay_test(unit_plugins_apache LABEL unit SOURCES apache_test.cpp DEPENDS mainstay_apache)
mainstay_test(unit_plugins_dummy LABEL unit SOURCES pseudo_agents_test.cpp DEPENDS mainstay_agent ${CMAKE_DL_LIBS})
target_compile_definitions(unit_plugins_dummy PRIVATE AGENT_PLUGIN_DIR="${MAINSTAY_AGENT_OUTPUT_DIRECTORY}")
add_dependencies(unit_plugins_dummy mainstay_plugin_pacemaker-dummy mainstay_plugin_delay)
mainstay_test(unit_plugins_filesystem LABEL unit SOURCES filesystem_mounts_test.cpp filesystem_settings_test.cpp DEPENDS mainstay_filesystem)
mainstay_test(unit_plugins_process LABEL unit SOURCES program_test.cpp DEPENDS mainstay_shared_process)
mainstay_test(unit_plugins_partial LABEL unit SOURCES partial_test.cpp DEPENDS mainstay_shared_partial)
mainstay_test(unit_plugins_ping LABEL unit SOURCES ping_test.cpp DEPENDS mainstay_ping)
mainstay_test(unit_plugins_node_facts LABEL unit SOURCES node_facts_test.cpp DEPENDS mainstay_health mainstay_sysinfo)
mainstay_test(unit_plugins_postgresql LABEL unit SOURCES postgresql_data_test.cpp postgresql_text_test.cpp
  synchronous_set_runs_test.cpp synchronous_set_test.cpp DEPENDS mainstay_postgresql)
target_compile_definitions(unit_plugins_postgresql PRIVATE MAINSTAY_STORED_DATA="${CMAKE_SOURCE_DIR}/tests/component/stored_data")
