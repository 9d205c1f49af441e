# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_os LABEL unit SOURCES asio_loop_test.cpp DEPENDS mainstay_linux)
