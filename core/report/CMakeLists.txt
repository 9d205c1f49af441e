# SPDX-License-Identifier: Apache-2.0
mainstay_library(report
  SOURCES xml_lines.cpp status/agent_reports.cpp
          status/advice.cpp status/crm_codes.cpp status/crm_result.cpp status/fence_history.cpp status/fencing_text.cpp
          status/history_view.cpp status/history_xml.cpp status/interval_text.cpp status/mon_sections.cpp status/mon_text.cpp
          status/mon_xml.cpp status/node_text.cpp status/status_collectives.cpp status/status_json.cpp status/status_text.cpp
          status/status_view.cpp status/status_xml.cpp status/health_summary.cpp
          config/change_plan.cpp plan/decision_text.cpp plan/explain.cpp plan/fencing_faults.cpp plan/fencing_forecast.cpp plan/graph_dot.cpp
          plan/graph_xml.cpp plan/moves.cpp plan/places.cpp plan/reason_text.cpp plan/score_text.cpp plan/transition_text.cpp
          plan/what_if.cpp
          config/config_json.cpp config/constraint_commands.cpp config/constraint_text.cpp config/import_text.cpp config/properties.cpp
          config/node_references.cpp
          config/relations.cpp config/resource_commands.cpp config/resource_text.cpp config/rule_state.cpp config/section_commands.cpp
          config/section_text.cpp config/typed_words.cpp config/verify.cpp
          journal/audit.cpp journal/events.cpp journal/journal.cpp status/resource_query.cpp
          name_list.cpp plan/outline.cpp
          operations/cluster_checks.cpp operations/drill_plan.cpp operations/drill_record.cpp operations/drill_report.cpp
          operations/findings.cpp operations/forecast.cpp operations/host_checks.cpp operations/node_facts.cpp operations/outages.cpp
          operations/reboot_steps.cpp operations/services.cpp
          status/resource_tree.cpp plan/cause_chain.cpp plan/dependencies.cpp plan/dependency_graph.cpp
          journal/fact.cpp journal/inventory.cpp journal/recorder.cpp journal/splice.cpp journal/incidents.cpp journal/visibility.cpp
          journal/chronicle.cpp journal/incident_report.cpp journal/availability.cpp
          ui/cluster_page.cpp ui/constraint_row.cpp ui/policy_page.cpp ui/problem_rows.cpp ui/resource_page.cpp
          status/promotion_reserve.cpp plan/waits.cpp
  DEPENDS mainstay_cib_edit mainstay_fencing mainstay_scheduler PkgConfig::pugixml)
