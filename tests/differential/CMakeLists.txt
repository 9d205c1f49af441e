# SPDX-License-Identifier: Apache-2.0
# A bounded run on fixed seeds; skips, and says so, where there is no crm_simulate.

add_executable(simulate-as-2.1 older/main.cpp older/reading.cpp older/placement.cpp older/actions.cpp)
target_include_directories(simulate-as-2.1 PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(simulate-as-2.1 PRIVATE mainstay_crm_tools mainstay_scheduler)
set_target_properties(simulate-as-2.1 PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

# How many random CIBs, changed scenarios and outputs of crm_mon are compared. Pacemaker's programs take most of the time.
set(random_cibs 60)
set(changed_stories 60)
set(shown_cibs 20)

add_test(NAME component_differential
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/compare.py --program $<TARGET_FILE:mainstay>
          --older $<TARGET_FILE:simulate-as-2.1>
          --seed 1 --count ${random_cibs} --shrink 1 --out ${CMAKE_CURRENT_BINARY_DIR}/smallest)
add_test(NAME component_differential_stories
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/compare.py --program $<TARGET_FILE:mainstay>
          --older $<TARGET_FILE:simulate-as-2.1> --change ${CMAKE_SOURCE_DIR}/tests/scheduler
          --seed 0 --count ${changed_stories} --shrink 1 --out ${CMAKE_CURRENT_BINARY_DIR}/smallest)
add_test(NAME component_crm_mon
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/crm_mon.py --tool ${CMAKE_BINARY_DIR}/crm/crm_mon --seed 1 --count ${shown_cibs}
  BUILD_DEPENDS mainstay)
add_test(NAME component_crm_tools
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/crm_tools.py --tools ${CMAKE_BINARY_DIR}/crm BUILD_DEPENDS mainstay)
add_test(NAME component_properties COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/properties.py $<TARGET_FILE:mainstay>)
mainstay_describe_tests(component_crm_mon component_crm_tools component_properties LABEL component TIMEOUT 300)
mainstay_describe_tests(component_differential component_differential_stories LABEL component TIMEOUT 600)

set(compare ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/compare.py --program $<TARGET_FILE:mainstay>
  --older $<TARGET_FILE:simulate-as-2.1> --seed {seed} --shrink 1 --out ${CMAKE_CURRENT_BINARY_DIR}/smallest)
mainstay_long_test(night_differential SEEDS 5 200 COMMAND ${compare} --count 200)
mainstay_long_test(night_differential_stories SEEDS 5 222 COMMAND ${compare} --count 222 --change ${CMAKE_SOURCE_DIR}/tests/scheduler)
mainstay_long_test(night_crm_mon WEIGHT 3 SEEDS 5 60
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/crm_mon.py --tool ${CMAKE_BINARY_DIR}/crm/crm_mon --seed {seed} --count 60)
