# SPDX-License-Identifier: Apache-2.0
add_library(mainstay_test_support STATIC cib_builder.cpp manual_system.cpp)
target_link_libraries(mainstay_test_support PUBLIC mainstay_cib)
