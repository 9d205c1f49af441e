# SPDX-License-Identifier: Apache-2.0
mainstay_test(component_parity LABEL component TIMEOUT 600 COST 120 SHARDS 4
  SOURCES parity.cpp hosted.cpp apache_cases.cpp dummy_cases.cpp filesystem_cases.cpp filesystem_helper_cases.cpp ping_cases.cpp ipaddr2_cases.cpp route_cases.cpp
          clustermon_cases.cpp ethmonitor_cases.cpp node_attribute_cases.cpp symlink_cases.cpp portblock_cases.cpp process_cases.cpp
  ALONE apache_cases.cpp filesystem_cases.cpp filesystem_helper_cases.cpp ping_cases.cpp
  DEPENDS mainstay_executor mainstay_linux mainstay_agent mainstay_ocf_compat nlohmann_json::nlohmann_json ${CMAKE_DL_LIBS})
target_compile_definitions(component_parity PRIVATE AGENT_PLUGIN_DIR="${MAINSTAY_AGENT_OUTPUT_DIRECTORY}" AGENT_HOST_PROGRAM="$<TARGET_FILE:mainstay-agent-host>"
                           ATTRIBUTE_TOOL="${CMAKE_CURRENT_SOURCE_DIR}/attribute-tool")
add_dependencies(component_parity mainstay-agent-host mainstay_plugin_dummy mainstay_plugin_pacemaker-dummy mainstay_plugin_delay mainstay_plugin_stateful
                 mainstay_plugin_ipaddr2 mainstay_plugin_route mainstay_plugin_ipsrcaddr mainstay_plugin_filesystem mainstay_plugin_ping mainstay_plugin_apache
                 mainstay_plugin_health-cpu mainstay_plugin_health-iowait mainstay_plugin_sysinfo mainstay_plugin_attribute
                 mainstay_plugin_ifspeed mainstay_plugin_clustermon mainstay_plugin_symlink mainstay_plugin_ethmonitor
                 mainstay_plugin_portblock mainstay_plugin_process)
