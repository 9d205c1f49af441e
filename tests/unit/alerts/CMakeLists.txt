# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_alerts LABEL unit
  SOURCES calls_test.cpp
  DEPENDS mainstay_alerts)
