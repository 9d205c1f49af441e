# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_node LABEL unit SOURCES self_check_test.cpp DEPENDS mainstay_node)
