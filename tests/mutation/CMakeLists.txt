# SPDX-License-Identifier: Apache-2.0
set(python ${MAINSTAY_PYTHON} -B)
add_test(NAME mutation_sites COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/mutants_test.py)
add_test(NAME mutation_planted_patches COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/planted_bugs.py --check)
set_tests_properties(mutation_sites mutation_planted_patches PROPERTIES LABELS simulation)

add_test(NAME night_planted_bugs COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/planted_bugs.py)
add_test(NAME night_generated_mutants COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/generated_mutants.py)
add_test(NAME night_coverage COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/coverage.py)
set_tests_properties(night_planted_bugs night_generated_mutants night_coverage PROPERTIES LABELS night TIMEOUT 21600 RUN_SERIAL ON)

option(MAINSTAY_COVERAGE "Count the branches that coverage.py reports; requires clang" OFF)
if(MAINSTAY_COVERAGE)
  foreach(library controller node fencing executor cib_store)
    target_compile_options(mainstay_${library} PRIVATE -fprofile-instr-generate -fcoverage-mapping)
    target_link_options(mainstay_${library} INTERFACE -fprofile-instr-generate)
  endforeach()
endif()
