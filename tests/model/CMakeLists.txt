# SPDX-License-Identifier: Apache-2.0
add_test(NAME model COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/check.py)
mainstay_describe_tests(model LABEL simulation COST 20 TIMEOUT 900)
mainstay_long_test(night_model COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/check.py --night)
