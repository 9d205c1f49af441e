# SPDX-License-Identifier: Apache-2.0
mainstay_library(conformance SOURCES checks.cpp metadata_rules.cpp verdict.cpp
  DEPENDS mainstay_base mainstay_model mainstay_agent PkgConfig::pugixml)
