# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_cib LABEL unit
  SOURCES access_test.cpp remote_rights_test.cpp tickets_test.cpp change_text_test.cpp corpus_test.cpp date_test.cpp document_test.cpp duration_test.cpp evidence_test.cpp relations_test.cpp history_test.cpp id_index_test.cpp lineage_test.cpp node_names_test.cpp options_test.cpp pacemaker_tools_test.cpp parse_test.cpp patch_test.cpp validate_test.cpp value_kind_test.cpp
          serving_test.cpp
  ALONE history_test.cpp pacemaker_tools_test.cpp
  DEPENDS mainstay_cib PkgConfig::pugixml)
target_compile_definitions(unit_cib PRIVATE MAINSTAY_SOURCE_DIR="${CMAKE_SOURCE_DIR}" MAINSTAY_TEST_DATA="${test_data}")
set_property(TEST unit_cib APPEND PROPERTY LABELS docs)
