# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_daemon LABEL unit
  SOURCES calls_test.cpp
  DEPENDS mainstay_alerts)
