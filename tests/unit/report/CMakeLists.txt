# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_report LABEL unit
  SOURCES advice_test.cpp audit_test.cpp events_test.cpp graph_xml_test.cpp interval_text_test.cpp mon_sections_test.cpp mon_view_test.cpp
          node_references_test.cpp
          relations_test.cpp rule_state_test.cpp status_view_test.cpp health_summary_test.cpp verify_test.cpp what_if_test.cpp xml_lines_test.cpp
          outline_test.cpp cause_chain_test.cpp
          host_checks_test.cpp operations_test.cpp incidents_test.cpp ui_test.cpp
          config_text_test.cpp health_test.cpp procedure_advice_test.cpp waits_test.cpp healing_test.cpp
  DEPENDS mainstay_history mainstay_operations)
