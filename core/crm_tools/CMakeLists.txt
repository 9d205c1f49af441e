# SPDX-License-Identifier: Apache-2.0
mainstay_library(crm_tools
  SOURCES answer.cpp attrd_updater.cpp cibadmin.cpp cibsecret.cpp crm_attribute.cpp crm_diff.cpp crm_error.cpp crm_mon.cpp crm_node.cpp
          crm_report.cpp crm_resource.cpp crm_rule.cpp crm_shadow.cpp crm_simulate.cpp crm_standby.cpp crm_ticket.cpp crm_verify.cpp
          crmadmin.cpp daemon_metadata.cpp dates.cpp dlm_stonith.cpp injections.cpp iso8601.cpp name_pattern.cpp option_lists.cpp
          pacemaker_daemons.cpp pacemaker_version.cpp resource_agents.cpp resource_attributes.cpp resource_changes.cpp
          resource_failure.cpp resource_queries.cpp resource_text.cpp simulation_xml.cpp stonith_admin.cpp tool.cpp
  DEPENDS mainstay_commands)
mainstay_optimize_for_size(mainstay_crm_tools)
