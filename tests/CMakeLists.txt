# SPDX-License-Identifier: Apache-2.0
add_subdirectory(bench)

# To optimize a test takes longer than to run it. The product's libraries keep their own flags.
if(CMAKE_BUILD_TYPE STREQUAL "Release" OR MAINSTAY_SANITIZE)
  add_compile_options(-O0 -fno-lto) # GCC 15 loses inline functions of unoptimized LTO objects
  if(MAINSTAY_LLD)
    set(CMAKE_LINKER_TYPE LLD)
  endif()
endif()

# GoogleTest's headers cost more than most tests; lint compiles each test without this.
file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/headers.cpp CONTENT "int main() {}\n")
add_executable(mainstay_test_headers ${CMAKE_CURRENT_BINARY_DIR}/headers.cpp)
target_link_libraries(mainstay_test_headers PRIVATE GTest::gmock)
target_precompile_headers(mainstay_test_headers PRIVATE <gmock/gmock.h> <gtest/gtest.h>)

add_subdirectory(support)
add_subdirectory(unit)
add_subdirectory(simulation)
add_subdirectory(mutation)
add_subdirectory(model)
add_subdirectory(bad_plugins)
add_subdirectory(plugins)
add_subdirectory(component)
add_subdirectory(differential)
add_subdirectory(fuzz)
add_subdirectory(tidy)
add_subdirectory(lab)
add_subdirectory(browser)

mainstay_long_test(night_equal_packages LABELS docs COMMAND ${CMAKE_SOURCE_DIR}/packaging/twice)
# The lab's step builds its packages.
mainstay_long_test(night_packaging LABELS hosts docs WEIGHT 3 COMMAND ${MAINSTAY_PYTHON} -B -m pytest ${CMAKE_CURRENT_SOURCE_DIR}/packaging)
foreach(age oldest newest)
  mainstay_long_test(night_${age}_compiler LABELS docs TIMEOUT 14400 COMMAND ${CMAKE_SOURCE_DIR}/packaging/compile-with ${age})
endforeach()

# mainstay_tests_of(<folder> TESTS <ctest name>... [NEED <target>...]): what `./test <folder>` runs, and builds first beside
# the tests' own programs.
function(mainstay_tests_of folder)
  cmake_parse_arguments(arg "" "" "TESTS;NEED" ${ARGN})
  string(REPLACE "/" "-" name ${folder})
  add_custom_target(tests-of-${name})
  foreach(target ${arg_TESTS} ${arg_NEED})
    if(TARGET ${target})
      add_dependencies(tests-of-${name} ${target})
    endif()
  endforeach()
  string(REPLACE ";" "|" pattern "${arg_TESTS}")
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/tests-of/${folder} CONTENT "(${pattern})(_[0-9]+)?") # the suffix is a shard
endfunction()

mainstay_tests_of(core/agent TESTS unit_agent component_agent_abi component_agent_package component_tutorial
                  NEED product test_plugins)
mainstay_tests_of(core/alerts TESTS unit_alerts component_daemon)
mainstay_tests_of(core/api TESTS unit_api component_gate component_page_one_host component_page_many_clusters
                  NEED mainstay-gate mainstay-session mainstay mainstayd mainstay-agent-host mainstay-cib-writer mainstay_plugin_dummy)
mainstay_tests_of(core/base TESTS unit_base)
mainstay_tests_of(core/cib TESTS unit_cib golden_scheduler simulation_options)
mainstay_tests_of(core/cib_edit TESTS unit_cib_edit unit_cli)
mainstay_tests_of(core/cib_store TESTS unit_cib_store simulation_store_crash)
foreach(directory cli client hosts agent_kit procedures commands crm_tools)
  mainstay_tests_of(core/${directory} TESTS unit_cli component_daemon component_crm_mon component_crm_tools component_agent_conformance
                    NEED product)
endforeach()
foreach(directory forecast history operations)
  mainstay_tests_of(core/${directory} TESTS unit_report unit_cli)
endforeach()
mainstay_tests_of(core/config_yaml TESTS unit_config_yaml component_config_file night_config_examples NEED product)
mainstay_tests_of(core/controller TESTS unit_controller unit_formats simulation_written simulation_generated simulation_found
                  mutation_planted_patches)
mainstay_tests_of(core/corosync_conf TESTS unit_corosync_conf component_corosync_conf NEED mainstay)
mainstay_tests_of(core/daemon TESTS component_daemon)
mainstay_tests_of(core/executor TESTS unit_executor component_agents component_ocf_executable NEED product)
mainstay_tests_of(core/fencing TESTS unit_fencing)
mainstay_tests_of(core/healing TESTS unit_report simulation_written)
mainstay_tests_of(core/http TESTS unit_http unit_api unit_plugins_apache)
mainstay_tests_of(core/ipc TESTS unit_ipc unit_formats)
mainstay_tests_of(core/membership TESTS unit_membership component_membership simulation_written simulation_generated
                  NEED membership_probe mainstay-quorum mainstay-corosync)
mainstay_tests_of(core/metrics TESTS unit_metrics component_daemon)
mainstay_tests_of(core/model TESTS unit_model)
mainstay_tests_of(core/node TESTS unit_node simulation_generated simulation_found component_daemon)
mainstay_tests_of(core/os TESTS unit_os component_agents NEED product)
mainstay_tests_of(core/records TESTS unit_records model)
mainstay_tests_of(core/report TESTS unit_report golden_scheduler component_crm_mon component_crm_tools NEED mainstay)
mainstay_tests_of(core/scheduler TESTS golden_scheduler)
mainstay_tests_of(core/timer TESTS unit_timer)
mainstay_tests_of(netlink TESTS unit_netlink component_netlink)
mainstay_tests_of(ocf-compat TESTS unit_ocf_compat component_agents)
mainstay_tests_of(plugins/apache TESTS unit_plugins_apache component_parity)
mainstay_tests_of(plugins/delay TESTS component_parity)
mainstay_tests_of(plugins/stateful TESTS component_parity)
mainstay_tests_of(plugins/dummy TESTS unit_plugins_dummy component_parity)
mainstay_tests_of(plugins/filesystem TESTS unit_plugins_filesystem component_parity)
mainstay_tests_of(plugins/ipaddr2 TESTS unit_plugins_ipaddr2 component_parity)
mainstay_tests_of(plugins/ping TESTS unit_plugins_ping component_parity)
mainstay_tests_of(plugins/route TESTS component_parity)
mainstay_tests_of(plugins/ipsrcaddr TESTS component_parity)
mainstay_tests_of(plugins/health TESTS unit_plugins_node_facts component_parity)
mainstay_tests_of(plugins/sysinfo TESTS unit_plugins_node_facts component_parity)
mainstay_tests_of(plugins/attribute TESTS component_parity)
mainstay_tests_of(plugins/ifspeed TESTS component_parity)
mainstay_tests_of(plugins/clustermon TESTS component_parity)
mainstay_tests_of(plugins/symlink TESTS component_parity)
mainstay_tests_of(plugins/ethmonitor TESTS component_parity)
mainstay_tests_of(plugins/portblock TESTS component_parity)
mainstay_tests_of(plugins/postgresql TESTS unit_plugins_postgresql model)
mainstay_tests_of(plugins/process TESTS component_parity)
mainstay_tests_of(plugins/systemd TESTS unit_plugins_systemd component_systemd)
mainstay_tests_of(plugins/shared TESTS unit_plugins_partial unit_plugins_systemd unit_plugins_process component_systemd)
# What a build of the packages on another system runs (%check, dh_auto_test), without root, network or bus: the decisions, and
# whatever another release of a library, a compiler or a kernel may change.
mainstay_tests_of(package TESTS unit_agent unit_base unit_cib unit_controller unit_executor unit_model unit_netlink
                  unit_ocf_compat unit_plugins_filesystem unit_plugins_systemd unit_api unit_cib_store unit_timer
                  unit_config_yaml golden_scheduler component_manual
                  NEED mainstay mainstayd)
get_property(unit_tests GLOBAL PROPERTY MAINSTAY_UNIT_TESTS)
mainstay_tests_of(toolchain TESTS ${unit_tests} golden_scheduler component_manual) # for packaging/compile-with
