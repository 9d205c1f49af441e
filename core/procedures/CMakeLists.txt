# SPDX-License-Identifier: Apache-2.0
mainstay_library(procedures
  SOURCES agent_command.cpp delegation.cpp drill_run.cpp file_apply.cpp file_plan.cpp host_inspection.cpp node_records.cpp observation.cpp
          port_probe.cpp preflight.cpp replica_check.cpp resource_inspection.cpp rolling_reboot.cpp
  DEPENDS mainstay_hosts mainstay_agent_kit mainstay_operations mainstay_config_yaml)
target_compile_definitions(mainstay_procedures PRIVATE MAINSTAY_VERSION="${PROJECT_VERSION}")
mainstay_optimize_for_size(mainstay_procedures)
