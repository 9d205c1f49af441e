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
target_link_libraries(mainstay_test_headers PRIVATE GTest::gmock mainstay_large_headers)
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

include(selections.cmake)
