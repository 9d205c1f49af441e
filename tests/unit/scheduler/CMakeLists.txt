# SPDX-License-Identifier: Apache-2.0
mainstay_test(golden_scheduler LABEL golden SOURCES clock_test.cpp contradictions_test.cpp golden_test.cpp notifications_test.cpp
  remote_probes_test.cpp rules_test.cpp scale_test.cpp DEPENDS mainstay_commands)
target_compile_definitions(golden_scheduler PRIVATE MAINSTAY_GOLDEN_DIR="${CMAKE_SOURCE_DIR}/tests/scheduler")
