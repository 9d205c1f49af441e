// SPDX-License-Identifier: Apache-2.0
#include "core/executor/reported_details.h"

#include "core/model/agent_details.h"
#include "core/model/agent_report.h"
#include "core/model/task.h"

namespace mainstay::executor {

std::optional<model::AttributeUpdate> ReportedDetails::after(
    const model::ActionRequest& action, const std::vector<std::string>& lines) {
  // An agent host is not trusted to keep the limits.
  const model::AgentReport report{model::AgentReport::Kind::details, action.resource,
                                  model::parse_details(lines).lines()};
  if (!report.lines.empty()) {
    if (published_.size() >= kMaxInstances && !published_.contains(action.resource)) {
      is_over_limit_ = true;
      return std::nullopt;
    }
    published_.insert(action.resource);
    return model::to_attribute(report);
  }
  const bool is_monitor = action.action == "monitor" && action.interval > Duration{0};
  if (!is_monitor && !changes_state(model::Task(action.action))) {
    return std::nullopt;
  }
  if (published_.erase(action.resource) > 0) {
    is_over_limit_ = false;
    return model::to_attribute(report);
  }
  // Attributes outlast a restart, and an earlier daemon may have reported the instance as unfit.
  return action.meta.contains("master-max") && seen_promotable_.insert(action.resource).second
             ? std::optional(model::to_attribute(report))
             : std::nullopt;
}

}  // namespace mainstay::executor
