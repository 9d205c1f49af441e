# SPDX-License-Identifier: Apache-2.0
mainstay_library(healing
  SOURCES edits.cpp interruptions.cpp record.cpp sites.cpp steps.cpp
  DEPENDS mainstay_base mainstay_model mainstay_cib mainstay_scheduler PkgConfig::pugixml)
