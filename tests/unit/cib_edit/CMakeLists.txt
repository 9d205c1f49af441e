# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_cib_edit LABEL unit
  SOURCES attributes_test.cpp bundles_test.cpp cib_changes_test.cpp clones_test.cpp constraints_test.cpp fencing_levels_test.cpp
          file_lineage_test.cpp hazards_test.cpp labels_test.cpp mistakes_test.cpp resources_test.cpp rule_test.cpp
  DEPENDS mainstay_report)
