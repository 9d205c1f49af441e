# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_executor LABEL unit SOURCES catalog_test.cpp confirmations_test.cpp host_protocol_test.cpp host_setup_test.cpp host_slot_test.cpp
  installed_agents_test.cpp offenders_test.cpp scripts_test.cpp started_test.cpp
  ALONE catalog_test.cpp
  DEPENDS mainstay_executor)
