# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_fencing LABEL unit
  SOURCES choice_test.cpp device_test.cpp fencing_config_test.cpp fencing_excerpt_test.cpp race_test.cpp
    watchdog_device_test.cpp watchdog_record_test.cpp
  DEPENDS mainstay_fencing)
