# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_ipc LABEL unit
  SOURCES protocol_test.cpp
  DEPENDS mainstay_ipc)
