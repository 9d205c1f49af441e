# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_ocf_compat LABEL unit SOURCES environment_test.cpp fence_agent_test.cpp init_script_test.cpp metadata_parser_test.cpp
  site_environment_test.cpp
  DEPENDS mainstay_ocf_compat)
