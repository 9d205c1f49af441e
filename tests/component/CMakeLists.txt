# SPDX-License-Identifier: Apache-2.0

# A member that shows its views and messages, for the membership tests and for developers.
add_executable(membership_probe membership_probe_main.cpp)
target_link_libraries(membership_probe PRIVATE mainstay_membership mainstay_linux mainstay_corosync_conf)
set_target_properties(membership_probe PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
add_test(NAME component_membership
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/membership_test.py $<TARGET_FILE:membership_probe>
    $<TARGET_FILE:mainstay-quorum> $<TARGET_FILE:mainstay-corosync>)
mainstay_describe_tests(component_membership LABEL component TIMEOUT 600 COST 110)

mainstay_test(night_masking LABEL night TIMEOUT 900 SOURCES masking_test.cpp DEPENDS mainstay_ocf_compat)

# Real agent hosts with good, bad and shell agents.
mainstay_test(component_agents LABEL component TIMEOUT 400 COST 40
  SOURCES bad_plugin_test.cpp confinement_test.cpp fence_device_test.cpp init_script_test.cpp installed_agents_test.cpp native_agent_test.cpp shell_agent_test.cpp started_test.cpp watch_test.cpp
          agent_report_test.cpp health_check_test.cpp installed_script_test.cpp interrupted_action_test.cpp partial_plugin_test.cpp script_services_test.cpp
          stop_repetition_test.cpp
  DEPENDS mainstay_executor mainstay_linux mainstay_fencing mainstay_agent_host)
target_compile_definitions(component_agents PRIVATE TEST_SERVICES_ROOT="${CMAKE_CURRENT_SOURCE_DIR}/services"
  AGENT_HOST_PROGRAM="$<TARGET_FILE:mainstay-agent-host>" AGENT_PLUGIN_DIR="${MAINSTAY_AGENT_OUTPUT_DIRECTORY}"
  BAD_PLUGIN_DIR="${CMAKE_BINARY_DIR}/tests/bad_plugins" TEST_PLUGIN_DIR="${CMAKE_BINARY_DIR}/tests/plugins" TEST_OCF_ROOT="${CMAKE_CURRENT_SOURCE_DIR}/ocf" TEST_SYSTEM_ROOT="${CMAKE_CURRENT_SOURCE_DIR}/system")
add_dependencies(component_agents mainstay-agent-host mainstay_plugin_dummy mainstay_plugin_ipaddr2 mainstay_plugin_route
                 mainstay_plugin_ipsrcaddr mainstay_plugin_filesystem
                 mainstay_plugin_stateful mainstay_plugin_fence_redfish mainstay_plugin_fence_ipmilan bad_plugins test_plugins)
add_subdirectory(daemon)
add_subdirectory(gate)

# Plugins that others write, built outside of the tree against what is installed for them.
add_test(NAME component_agent_package
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/agent_package_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
add_test(NAME component_agent_conformance
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/agent_conformance_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
add_test(NAME component_tutorial
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/tutorial_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
add_test(NAME component_ocf_executable
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/ocf_executable_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
add_test(NAME component_manual
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/manual_test.py ${CMAKE_SOURCE_DIR}/docs/man
    $<TARGET_FILE:mainstay> $<TARGET_FILE:mainstayd>)
add_test(NAME component_log_reference COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/log_reference_test.py)
add_test(NAME component_message_reference
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/message_reference_test.py)
add_test(NAME component_agent_reference
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/agent_reference_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
add_test(NAME component_api_reference
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/api_reference_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
add_test(NAME component_interface COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/interface_test.py ${CMAKE_BINARY_DIR}
  BUILD_DEPENDS product)
add_test(NAME component_placement_guide
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/placement_guide_test.py $<TARGET_FILE:mainstay>)
add_test(NAME component_config_file
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/config_file_test.py ${CMAKE_BINARY_DIR} Commands BUILD_DEPENDS product)
add_test(NAME component_remote_daemon
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/remote_daemon_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
add_test(NAME component_durable_writes
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/durable_writes_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
add_test(NAME component_stored_data
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/stored_data_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
add_test(NAME component_corosync_conf
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/corosync_conf_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
mainstay_long_test(night_corosync_conf WEIGHT 2 SEEDS 10 100
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/corosync_conf_test.py ${CMAKE_BINARY_DIR} 100 {seed})
add_test(NAME component_slow_bmc COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/slow_bmc_test.py ${CMAKE_BINARY_DIR}
  BUILD_DEPENDS product)
add_test(NAME component_redfish_certificate
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/redfish_certificate_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
add_test(NAME component_read_errors
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/read_errors_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
mainstay_long_test(night_config_examples WEIGHT 2
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/config_file_test.py ${CMAKE_BINARY_DIR} Examples)
add_test(NAME component_test_runner COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_runner_test.py)
set_tests_properties(component_manual component_log_reference component_message_reference
  component_agent_reference component_placement_guide component_test_runner PROPERTIES LABELS component)
mainstay_describe_tests(component_agent_package component_agent_conformance component_ocf_executable component_remote_daemon
  component_tutorial component_api_reference component_config_file component_durable_writes component_read_errors
  component_corosync_conf component_redfish_certificate component_slow_bmc component_interface component_stored_data
  LABEL component TIMEOUT 600)
# LeakSanitizer does not work under strace.
set_tests_properties(component_durable_writes component_read_errors PROPERTIES ENVIRONMENT ASAN_OPTIONS=detect_leaks=0)
# `agent test` would take the memory that AddressSanitizer holds back for a leak.
set_tests_properties(component_api_reference PROPERTIES
  ENVIRONMENT ASAN_OPTIONS=quarantine_size_mb=0:thread_local_quarantine_size_kb=0:detect_stack_use_after_return=0)

# The agents on the real kernel and the real systemd. They load the plugins as the agent host does.
add_subdirectory(parity)
add_subdirectory(sequences)
mainstay_test(component_netlink LABEL component SOURCES netlink_test.cpp stranded_connections_test.cpp DEPENDS mainstay_netlink)
mainstay_test(component_systemd LABEL component TIMEOUT 300 SOURCES systemd_test.cpp
              DEPENDS mainstay_agent ${CMAKE_DL_LIBS})
add_dependencies(component_systemd mainstay_plugin_systemd mainstay_plugin_apache)

# The only test of ./test that runs the real programs.
add_test(NAME component_standalone COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/standalone_test.py ${CMAKE_BINARY_DIR}
  BUILD_DEPENDS mainstay mainstayd mainstay-agent-host mainstay-cib-writer mainstay_plugin_dummy)
mainstay_describe_tests(component_standalone LABEL component)

# What ./demo runs where it cannot boot hosts.
add_test(NAME component_standalone_demo COMMAND ${CMAKE_SOURCE_DIR}/tests/lab/standalone-demo ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
mainstay_describe_tests(component_standalone_demo LABEL component TIMEOUT 300)
set_property(TEST component_manual component_standalone_demo APPEND PROPERTY LABELS docs)
