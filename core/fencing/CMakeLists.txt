# SPDX-License-Identifier: Apache-2.0
mainstay_library(fencing
  SOURCES choice.cpp device.cpp fencing_config.cpp race.cpp watchdog_record.cpp fencing_excerpt.cpp
  DEPENDS mainstay_base mainstay_model mainstay_cib mainstay_scheduler PkgConfig::pugixml)
