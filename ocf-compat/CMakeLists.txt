# SPDX-License-Identifier: Apache-2.0
mainstay_library(ocf_compat SOURCES environment.cpp fence_agent.cpp init_script.cpp metadata_parser.cpp shell_agent.cpp site_environment.cpp
  DEPENDS mainstay_base mainstay_agent)
target_link_libraries(mainstay_ocf_compat PRIVATE PkgConfig::pugixml)
