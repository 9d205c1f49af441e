# SPDX-License-Identifier: Apache-2.0
set(python ${MAINSTAY_PYTHON} -B)
add_test(NAME mutation_sites COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/mutants_test.py)
add_test(NAME mutation_planted_patches COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/planted_bugs.py --check)
set_tests_properties(mutation_sites mutation_planted_patches PROPERTIES LABELS simulation)

mainstay_long_test(night_planted_bugs TIMEOUT 21600 COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/planted_bugs.py)
mainstay_long_test(night_generated_mutants TIMEOUT 21600 SEEDS 0 1
  COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/generated_mutants.py --seed {seed})
mainstay_long_test(night_coverage TIMEOUT 21600 COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/coverage.py)

option(MAINSTAY_COVERAGE "Count the branches that coverage.py reports; requires clang" OFF)
if(MAINSTAY_COVERAGE)
  # Helper processes end without exit handlers, and may not inherit the environment. So each counts directly in a file with a fixed path.
  set(profile -fprofile-instr-generate=${CMAKE_BINARY_DIR}/profiles/%p-%m.profraw -fprofile-continuous)
  foreach(library controller node fencing executor cib_store cib membership corosync_client)
    target_compile_options(mainstay_${library} PRIVATE ${profile} -fcoverage-mapping)
    target_link_options(mainstay_${library} INTERFACE -fprofile-instr-generate)
  endforeach()
endif()
