# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_agent LABEL unit SOURCES agent_call_test.cpp fence_call_test.cpp metadata_test.cpp c_header_test.cpp tools_test.cpp
  ALONE tools_test.cpp c_header_test.cpp DEPENDS mainstay_agent PkgConfig::pugixml)
