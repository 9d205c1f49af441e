# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_config_yaml LABEL unit TIMEOUT 300
  SOURCES proposal_test.cpp round_trip_test.cpp yaml_parser_test.cpp
  DEPENDS mainstay_config_yaml)
target_compile_definitions(unit_config_yaml PRIVATE MAINSTAY_SOURCE_DIR="${CMAKE_SOURCE_DIR}" MAINSTAY_TEST_DATA="${test_data}")
