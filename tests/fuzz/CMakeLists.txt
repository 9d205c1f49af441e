# SPDX-License-Identifier: Apache-2.0
# Programs for libFuzzer; the option MAINSTAY_FUZZ instruments the whole tree and needs clang.
if(NOT MAINSTAY_FUZZ)
  return()
endif()
foreach(name cib command control executor gate remote scheduler)
  add_executable(fuzz_${name} ${name}_fuzz.cpp)
  target_link_libraries(fuzz_${name} PRIVATE mainstay_${name})
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  set_target_properties(fuzz_${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
endforeach()
target_link_libraries(fuzz_scheduler PRIVATE mainstay_report)
target_link_libraries(fuzz_gate PRIVATE mainstay_remote)
target_link_libraries(fuzz_remote PRIVATE mainstay_remote_tls)
