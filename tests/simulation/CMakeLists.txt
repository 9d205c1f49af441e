# SPDX-License-Identifier: Apache-2.0
add_library(mainstay_scenarios STATIC
  generator/command_generator.cpp generator/generator.cpp generator/initial_cib.cpp generator/option_values.cpp generator/scenario.cpp
  generator/scenario_file.cpp generator/shrink.cpp generator/step_generator.cpp)
target_link_libraries(mainstay_scenarios PUBLIC mainstay_test_support)
mainstay_compile_together(mainstay_scenarios)
mainstay_test(simulation_options LABEL simulation SOURCES generator/option_values_test.cpp DEPENDS mainstay_scenarios)

add_executable(simulation_generated
  main.cpp run.cpp
  oracle/action_log.cpp oracle/causes.cpp oracle/configuration.cpp oracle/counters.cpp oracle/expectations.cpp
  oracle/lasting_failures.cpp oracle/notification_check.cpp oracle/obstacles.cpp oracle/oracle.cpp oracle/order_check.cpp oracle/outcome.cpp
  oracle/partition_check.cpp oracle/plans.cpp oracle/recovery_check.cpp oracle/releases.cpp oracle/scope.cpp oracle/status_check.cpp
  oracle/tally.cpp oracle/waivers.cpp
  world/administrator.cpp world/agent_host.cpp world/cib_command.cpp world/cluster_command.cpp world/corosync.cpp
  world/corosync_helper.cpp world/cpg_client.cpp world/daemon.cpp world/disk.cpp world/faults.cpp world/fence_agent.cpp
  world/helper.cpp world/links.cpp world/node.cpp world/process_group.cpp world/process_loop.cpp world/programs.cpp
  world/record_writer.cpp world/resource_agent.cpp world/votequorum.cpp world/watchdog_device.cpp world/world.cpp)
target_link_libraries(simulation_generated PRIVATE
  mainstay_scenarios mainstay_crm_tools mainstay_controller mainstay_executor mainstay_remote PkgConfig::pugixml)
set_target_properties(simulation_generated PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
mainstay_compile_together(simulation_generated)
if(MAINSTAY_QUICK)
  target_compile_options(simulation_generated PRIVATE -fPIC) # The precompiled headers require the options of the libraries.
  mainstay_reuse_headers(mainstay_scenarios mainstay_headers)
  mainstay_reuse_headers(simulation_generated mainstay_headers)
elseif(CMAKE_BUILD_TYPE STREQUAL "Release" OR MAINSTAY_SANITIZE)
  # Otherwise the linker would also give the product's libraries unoptimized copies of all inline functions.
  target_compile_options(mainstay_scenarios PRIVATE -O1)
  target_compile_options(simulation_generated PRIVATE -O1)
endif()

mainstay_test(simulation_store_crash LABEL simulation SOURCES store_crash_test.cpp world/disk.cpp DEPENDS mainstay_node)

file(GLOB found CONFIGURE_DEPENDS scenarios/found/*.txt)
add_test(NAME simulation_found COMMAND simulation_generated --no-shrink ${found})
add_test(NAME simulation_generated
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/shares.py $<TARGET_FILE:simulation_generated> --first=152 --count=100)
file(GLOB situations CONFIGURE_DEPENDS scenarios/remote/*.txt)
add_test(NAME simulation_remote_situations COMMAND simulation_generated --no-shrink ${situations})
file(GLOB written CONFIGURE_DEPENDS scenarios/cluster/*.txt)
set(position 0)
foreach(file IN LISTS written) # In shards, because together they take longer than all other quick tests.
  math(EXPR shard "${position} % 4")
  math(EXPR position "${position} + 1")
  list(APPEND written_${shard} ${file})
endforeach()
foreach(shard RANGE 3)
  add_test(NAME simulation_written_${shard} COMMAND simulation_generated ${written_${shard}})
  mainstay_describe_tests(simulation_written_${shard} LABEL simulation COST 30 TIMEOUT 900)
endforeach()
add_test(NAME simulation_oracle COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/oracle_test.py $<TARGET_FILE:simulation_generated>)
set(restarts ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/restarts.py $<TARGET_FILE:simulation_generated>)
add_test(NAME simulation_restarts COMMAND ${restarts} --count 60)
mainstay_describe_tests(simulation_restarts simulation_oracle simulation_remote_situations simulation_found simulation_generated
  LABEL simulation COST 30 TIMEOUT 900)
set(search ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/search.py --simulation $<TARGET_FILE:simulation_generated>
  --program $<TARGET_FILE:mainstay> --older $<TARGET_FILE:simulate-as-2.1>)
file(GLOB inherited CONFIGURE_DEPENDS scenarios/as_in_pacemaker/*.txt)
add_test(NAME simulation_as_in_pacemaker COMMAND ${search} --jobs 1 --all-explained ${inherited})
mainstay_describe_tests(simulation_as_in_pacemaker LABEL simulation TIMEOUT 300)
mainstay_long_test(gate_simulation_generated GATE SEEDS 6 1000 COMMAND ${search} --first {seed} --count 1000)
mainstay_long_test(gate_simulation_dense GATE SEEDS 3 1000 COMMAND ${search} --dense --first {seed} --count 1000)
mainstay_long_test(night_simulation_generated SEEDS 90 10000 COMMAND ${search} --first {seed} --count 10000)
mainstay_long_test(night_simulation_dense SEEDS 20 5000 COMMAND ${search} --dense --first {seed} --count 5000)
mainstay_long_test(night_simulation_restarts SEEDS 10 1000 COMMAND ${restarts} --first {seed} --count 1000)
mainstay_long_test(night_thousand_remotes WEIGHT 3 TIMEOUT 21600
  COMMAND $<TARGET_FILE:simulation_generated> --no-shrink ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/thousand_remotes.txt)
