# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_command LABEL unit
  SOURCES advice_test.cpp attributes_test.cpp audit_test.cpp bundles_test.cpp cib_changes_test.cpp clones_test.cpp commands_test.cpp constraints_test.cpp events_test.cpp fencing_levels_test.cpp formats_test.cpp grammar_test.cpp hosts_test.cpp import_text_test.cpp storage_fencing_test.cpp injections_test.cpp iso8601_test.cpp labels_test.cpp mon_sections_test.cpp mon_view_test.cpp relations_test.cpp resource_queries_test.cpp resources_test.cpp rule_state_test.cpp rule_test.cpp status_view_test.cpp
          verdict_test.cpp verify_test.cpp what_if_test.cpp moves_test.cpp older_words_test.cpp sites_test.cpp fencing_forecast_test.cpp untrusted_text_test.cpp safe_changes_test.cpp
  DEPENDS mainstay_command)
set_source_files_properties(moves_test.cpp PROPERTIES
  COMPILE_DEFINITIONS MAINSTAY_SHOP="${CMAKE_SOURCE_DIR}/tests/differential/crm_tools/shop.xml")
