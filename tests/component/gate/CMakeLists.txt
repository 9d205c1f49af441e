# SPDX-License-Identifier: Apache-2.0
add_test(NAME component_gate COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/gate_test.py ${CMAKE_BINARY_DIR} BUILD_DEPENDS product)
mainstay_describe_tests(component_gate LABEL component TIMEOUT 300 COST 20)
