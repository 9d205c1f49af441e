# SPDX-License-Identifier: Apache-2.0
add_library(mainstay_simulated_cluster STATIC simulated_cluster.cpp)
target_include_directories(mainstay_simulated_cluster PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(mainstay_simulated_cluster PUBLIC mainstay_controller mainstay_cib)

mainstay_test(simulation_faults LABEL simulation COST 50
  SOURCES faults_test.cpp ../unit/controller/simple_planner.cpp
  DEPENDS mainstay_simulated_cluster mainstay_controller mainstay_cib PkgConfig::pugixml)
mainstay_test(simulation_recovery LABEL simulation COST 60
  SOURCES definition_test.cpp recovery_test.cpp ../unit/controller/simple_planner.cpp
  DEPENDS mainstay_simulated_cluster mainstay_controller mainstay_cib PkgConfig::pugixml)
mainstay_test(simulation_fencing LABEL simulation COST 20
  SOURCES fencing_test.cpp fencing_situations_test.cpp random_fencing_test.cpp safety_test.cpp background_plan_test.cpp result_batch_test.cpp
          restore_test.cpp
  DEPENDS mainstay_simulated_cluster mainstay_controller mainstay_cib)
mainstay_test(simulation_corosync LABEL simulation COST 40
  SOURCES corosync_test.cpp simulated_corosync.cpp simulated_corosync_cluster.cpp
          ../unit/controller/simple_planner.cpp
  DEPENDS mainstay_simulated_cluster mainstay_controller mainstay_membership mainstay_cib PkgConfig::pugixml)

# The same with many fresh seeds: ./test --night. A seed over corosync is two scenarios, 100,000 in all.
set(seeds_faults 2000)
set(seeds_recovery 2000)
set(seeds_fencing 2000)
set(seeds_corosync 50000)
foreach(name faults fencing recovery corosync)
  add_test(NAME night_simulation_${name} COMMAND simulation_${name})
  set_tests_properties(night_simulation_${name} PROPERTIES LABELS night TIMEOUT 21600 ENVIRONMENT MAINSTAY_SEEDS=${seeds_${name}})
endforeach()

add_test(NAME simulation_planted_patches COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/planted_bugs.py --check)
set_tests_properties(simulation_planted_patches PROPERTIES LABELS simulation)
add_test(NAME night_planted_bugs COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/planted_bugs.py)
set_tests_properties(night_planted_bugs PROPERTIES LABELS night TIMEOUT 21600)

add_subdirectory(generated)
