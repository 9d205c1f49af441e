# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_cib_store LABEL unit
  SOURCES cib_store_test.cpp
  DEPENDS mainstay_cib_store)
