# SPDX-License-Identifier: Apache-2.0
mainstay_library(operations
  SOURCES cluster_checks.cpp drill_plan.cpp drill_record.cpp drill_report.cpp findings.cpp host_checks.cpp node_facts.cpp outages.cpp
          reboot_steps.cpp
  DEPENDS mainstay_report)
mainstay_optimize_for_size(mainstay_operations)
