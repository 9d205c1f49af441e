# SPDX-License-Identifier: Apache-2.0
add_executable(agent_driver driver_main.cpp)
target_include_directories(agent_driver PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(agent_driver PRIVATE mainstay_executor mainstay_linux)
set_target_properties(agent_driver PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

set(run ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_BINARY_DIR})
add_test(NAME component_agent_sequences COMMAND ${run} --count 3 --jobs 2 BUILD_DEPENDS agent_driver product)
mainstay_describe_tests(component_agent_sequences LABEL component TIMEOUT 900 COST 60)
foreach(suite bookworm trixie sid)
  mainstay_long_test(night_agent_sequences_${suite} SEEDS 40 25 COMMAND ${run} --scripts ${suite} --first {seed} --count 25)
endforeach()

set(traits ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/traits.py ${CMAKE_BINARY_DIR})
add_test(NAME component_script_traits COMMAND ${traits} BUILD_DEPENDS agent_driver product)
mainstay_describe_tests(component_script_traits LABEL component TIMEOUT 120)
mainstay_long_test(night_script_traits COMMAND ${traits} bookworm trixie sid)
