// SPDX-License-Identifier: Apache-2.0
// Columns are at least 5 wide; a longer name makes its column two wider than itself.
#include "core/report/plan/transition_text.h"

#include <algorithm>

#include "core/base/format.h"

namespace mainstay::report {

std::string transition_summary_text(const std::vector<model::Decision>& decisions) {
  std::size_t name_width = 5;
  std::size_t details_width = 5;
  for (const model::Decision& decision : decisions) {
    if (!decision.is_about_node()) {
      const std::size_t name = decision.subject.size();
      name_width = name > name_width ? name + 2 : name_width;
      details_width = std::max(details_width, details_text(decision).size());
    }
  }
  std::string text;
  for (const model::Decision& decision : decisions) {
    if (decision.is_about_node()) {
      if (decision.verb == model::Decision::Verb::fence && !decision.blocked) {
        text += formatted("  * Fence ({}) {} '{}'\n", decision.fence_action, decision.subject,
                          model::summary_text(decision.reason));
      }
      continue;
    }
    text += formatted("  * {:<8}   {:<{}}   ( {:>{}} )", verb_text(decision.verb), decision.subject,
                      name_width, details_text(decision), details_width);
    if (decision.reason) {
      text += "  due to " + model::summary_text(decision.reason) +
              (decision.blocked ? " (blocked)" : "");
    } else if (decision.blocked) {
      text += "  blocked";
    }
    text += "\n";
  }
  return text;
}

std::string action_line(const model::GraphAction& action) {
  using model::ActionKind;
  const std::string where = action.node.empty() ? "" : " on " + action.node;
  if (action.kind == ActionKind::fence) {
    const auto how = action.meta.find("stonith_action");
    return formatted("* Fencing {} ({})", action.node,
                     how == action.meta.end() ? "reboot" : how->second);
  }
  if (action.kind == ActionKind::pseudo) {
    const std::string name =
        action.label.empty()
            ? action.task.name()
            : formatted("{}_{}_{}", action.label, action.task.name(), action.interval.count());
    return "* Pseudo action:   " + name + where;
  }
  if (action.task == model::Task::cancel || action.kind == ActionKind::resource) {
    const std::string task = action.interval > Duration(0)
                                 ? formatted("{}={}", action.task.name(), action.interval.count())
                                 : action.task.name();
    return formatted("* Resource action: {:<15} {}{}", action.label, task, where);
  }
  if (action.label.empty()) {
    return "* Cluster action:  " + action.task.name() + where;
  }
  return formatted("* Cluster action:  {} for {}{}", action.task.name(), action.label, where);
}

}  // namespace mainstay::report
