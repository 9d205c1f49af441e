# SPDX-License-Identifier: Apache-2.0
add_test(NAME model COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/check.py)
set_tests_properties(model PROPERTIES LABELS simulation COST 20 TIMEOUT 900 SKIP_RETURN_CODE 77)
add_test(NAME night_model COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/check.py --night)
set_tests_properties(night_model PROPERTIES LABELS night TIMEOUT 7200 SKIP_RETURN_CODE 77)
