# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_http LABEL unit SOURCES client_test.cpp DEPENDS mainstay_http)
