# SPDX-License-Identifier: Apache-2.0
mainstay_library(report
  SOURCES config/config_json.cpp config/constraint_commands.cpp config/constraint_text.cpp config/import_text.cpp
          config/node_references.cpp config/properties.cpp config/relations.cpp config/resource_commands.cpp config/resource_text.cpp
          config/rule_state.cpp config/section_commands.cpp config/section_text.cpp config/typed_words.cpp config/verify.cpp name_list.cpp
          plan/cause_chain.cpp plan/change_plan.cpp plan/decision_text.cpp plan/dependencies.cpp plan/dependency_graph.cpp
          plan/explain.cpp plan/graph_dot.cpp plan/graph_xml.cpp plan/outline.cpp plan/reason_text.cpp plan/score_text.cpp
          plan/transition_text.cpp plan/waits.cpp plan/what_if.cpp status/advice.cpp status/agent_reports.cpp status/crm_codes.cpp
          status/crm_result.cpp status/fence_history.cpp status/fencing_text.cpp status/healing_text.cpp
          status/health_summary.cpp status/history_view.cpp
          status/history_xml.cpp status/interval_text.cpp status/mon_sections.cpp status/mon_text.cpp status/mon_xml.cpp
          status/node_text.cpp status/procedure_advice.cpp status/procedure_record.cpp status/resource_query.cpp status/resource_tree.cpp
          status/status_collectives.cpp status/status_json.cpp status/status_text.cpp status/status_view.cpp status/status_xml.cpp
          ui/cluster_page.cpp ui/constraint_row.cpp ui/degradation_rows.cpp ui/policy_page.cpp ui/problem_rows.cpp ui/resource_page.cpp
          xml_lines.cpp
  DEPENDS mainstay_forecast)
