# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_cli LABEL unit
  SOURCES checks_test.cpp cib_file_test.cpp commands_test.cpp corosync_view_test.cpp fencing_forecast_test.cpp formats_test.cpp
          grammar_test.cpp help_test.cpp hosts_test.cpp import_text_test.cpp injections_test.cpp iso8601_test.cpp metadata_rules_test.cpp moves_test.cpp
          older_syntax_test.cpp printed_commands_test.cpp program_test.cpp resource_queries_test.cpp safe_changes_test.cpp sites_test.cpp ssh_test.cpp
          storage_fencing_test.cpp this_host_test.cpp unit_state_test.cpp untrusted_text_test.cpp pcs_lines_test.cpp
          effective_values_test.cpp settings_test.cpp
  DEPENDS mainstay_crm_tools mainstay_bzip2)
target_compile_definitions(unit_cli PRIVATE MAINSTAY_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
set_source_files_properties(moves_test.cpp PROPERTIES
  COMPILE_DEFINITIONS MAINSTAY_SHOP="${CMAKE_SOURCE_DIR}/tests/differential/crm_tools/shop.xml")
set_property(TEST unit_cli APPEND PROPERTY LABELS docs)
