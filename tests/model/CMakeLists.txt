# SPDX-License-Identifier: Apache-2.0
add_test(NAME model COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/check.py)
set_tests_properties(model PROPERTIES LABELS simulation COST 20 TIMEOUT 900 SKIP_RETURN_CODE 77)
mainstay_long_test(night_model COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/check.py --night)
