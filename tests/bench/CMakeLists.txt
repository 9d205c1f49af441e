# SPDX-License-Identifier: Apache-2.0

# The simulator as a program of its own, for scoring: build/<preset>/tests/mainstay-simulate.
add_executable(mainstay-simulate simulate_main.cpp)
target_include_directories(mainstay-simulate PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(mainstay-simulate PRIVATE mainstay_crm_tools)
set_target_properties(mainstay-simulate PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

# How long the scheduler itself takes, for scheduler_compare.py: build/<preset>/tests/schedule-times.
add_executable(schedule-times schedule_times_main.cpp)
target_include_directories(schedule-times PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(schedule-times PRIVATE mainstay_scheduler PkgConfig::pugixml)
set_target_properties(schedule-times PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

find_package(benchmark QUIET)
if(NOT benchmark_FOUND)
  return()
endif()

# As tests the benchmarks run just long enough to show that they work; for figures run them by hand.
function(mainstay_benchmark name)
  cmake_parse_arguments(arg "" "" "SOURCES;DEPENDS" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  target_include_directories(${name} PRIVATE ${CMAKE_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE ${arg_DEPENDS} benchmark::benchmark)
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  add_test(NAME ${name} COMMAND ${name} --benchmark_min_time=0.01)
  # A benchmark that could not measure says "ERROR OCCURRED" and ends with 0.
  set_tests_properties(${name} PROPERTIES LABELS bench TIMEOUT 120 FAIL_REGULAR_EXPRESSION "ERROR OCCURRED")
endfunction()

mainstay_benchmark(bench_cib SOURCES cib_bench.cpp DEPENDS mainstay_cib)
mainstay_benchmark(bench_timer_wheel SOURCES timer_wheel_bench.cpp DEPENDS mainstay_timer)
mainstay_benchmark(bench_monitor SOURCES monitor_bench.cpp DEPENDS mainstay_executor mainstay_linux)
target_compile_definitions(bench_monitor PRIVATE
  AGENT_HOST_PROGRAM="$<TARGET_FILE:mainstay-agent-host>" AGENT_PLUGIN_DIR="${MAINSTAY_AGENT_OUTPUT_DIRECTORY}")
add_dependencies(bench_monitor mainstay-agent-host mainstay_plugin_dummy)

mainstay_long_test(night_instructions COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/instructions.py ${CMAKE_BINARY_DIR})
