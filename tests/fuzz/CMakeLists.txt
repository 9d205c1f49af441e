# SPDX-License-Identifier: Apache-2.0
# Programs for libFuzzer; the option MAINSTAY_FUZZ instruments the whole tree and needs clang.
if(NOT MAINSTAY_FUZZ)
  mainstay_long_test(night_fuzzers SEEDS 0 1 COMMAND env SEED={seed} ${CMAKE_CURRENT_SOURCE_DIR}/run)
endif()
# mainstay_fuzzer(<name>_fuzz.cpp <library>...) builds the program fuzz_<name>. Other builds only compile the source, so that it
# keeps up with the libraries.
function(mainstay_fuzzer source)
  string(REGEX REPLACE "_fuzz[.]cpp$" "" name ${source})
  if(MAINSTAY_FUZZ)
    add_executable(fuzz_${name} ${source})
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
    set_target_properties(fuzz_${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  else()
    add_library(fuzz_${name} OBJECT ${source})
  endif()
  target_link_libraries(fuzz_${name} PRIVATE ${ARGN})
endfunction()

mainstay_fuzzer(cib_fuzz.cpp mainstay_cib)
mainstay_fuzzer(command_fuzz.cpp mainstay_hosts mainstay_history)
mainstay_fuzzer(control_fuzz.cpp mainstay_ipc)
mainstay_fuzzer(controller_fuzz.cpp mainstay_controller)
mainstay_fuzzer(executor_fuzz.cpp mainstay_executor)
mainstay_fuzzer(gate_fuzz.cpp mainstay_api mainstay_api_transport)
mainstay_fuzzer(link_fuzz.cpp mainstay_remote)
mainstay_fuzzer(scheduler_fuzz.cpp mainstay_scheduler mainstay_report)
mainstay_fuzzer(remote_fuzz.cpp mainstay_api_transport mainstay_api_tls)
