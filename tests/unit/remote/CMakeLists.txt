# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_remote LABEL unit SOURCES remote_test.cpp DEPENDS mainstay_remote)
