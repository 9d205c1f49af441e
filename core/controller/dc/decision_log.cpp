// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/decision_log.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace mainstay::controller {

std::string reason_in(const Reasons& reasons, const std::string& subject) {
  const auto found = reasons.find(subject);
  return found == reasons.end() ? "" : found->second;
}

void DecisionLog::note(Context& node, const planner::Plan& plan, const Reasons& reasons) {
  const auto is_left_out = [&](const model::Decision& decision) {
    return !decision.is_about_node() && !plan.ignores_sets && !plan.busy_sets.empty() &&
           plan.busy_sets.contains(plan.relations->set_of(decision.subject));
  };
  std::set<model::Decision> decisions;
  std::ranges::copy_if(decisions_, std::inserter(decisions, decisions.end()), is_left_out);
  for (const model::Decision& decision : plan.graph.decisions) {
    if (!is_left_out(decision) && decisions.insert(decision).second &&
        !decisions_.contains(decision)) {
      node.note(LogLevel::notice, "planned", "planned",
                {{"action", verb_text(decision.verb)},
                 {"resource", decision.subject},
                 {"details", details_text(decision)},
                 {"reason", decision.reason ? model::summary_text(decision.reason)
                                            : reason_in(reasons, decision.subject)},
                 {"blocked", decision.blocked ? "yes" : "no"}});
    }
  }
  decisions_ = std::move(decisions);
  note_warnings(node, plan);
}

void DecisionLog::note_warnings(Context& node, const planner::Plan& plan) {
  std::vector<std::string> warnings = plan.graph.warnings;
  // The history of a resource with an action in flight can seem faulty.
  std::erase_if(warnings, [&](const std::string& warning) {
    return std::ranges::count(warnings_, warning) == 0 &&
           std::ranges::any_of(node.in_flight(), [&](const auto& entry) {
             return changes_state(entry.second.task) &&
                    warning.contains(without_number(entry.second.resource));
           });
  });
  for (const std::string& warning : warnings) {
    if (std::ranges::count(warnings_, warning) == 0) {
      node.note(LogLevel::warning, "scheduler_warning", warning);
    }
  }
  warnings_ = std::move(warnings);
  for (const std::string& sentence : plan.omitted_waits) {
    node.note(LogLevel::info, "wait_omitted", sentence);
  }
}

}  // namespace mainstay::controller
