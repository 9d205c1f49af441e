# SPDX-License-Identifier: Apache-2.0
mainstay_library(model SOURCES agent_details.cpp agent_name.cpp agent_report.cpp attribute.cpp cluster_state.cpp data_standing.cpp decision.cpp
  health_check.cpp operation_codes.cpp policies.cpp reason.cpp task.cpp DEPENDS mainstay_base)
