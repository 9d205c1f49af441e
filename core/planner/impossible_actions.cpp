// SPDX-License-Identifier: Apache-2.0
// The actions that nothing can run.
#include "core/base/format.h"
#include "core/planner/rules.h"

namespace mainstay::planner {
namespace {

std::string why_not_fenced(const GraphAction& action, const Fencings& fencings) {
  const auto running = fencings.running.find(action.node);
  if (unfences(action) && running != fencings.running.end() && running->second.action != "on") {
    return "it is being fenced";
  }
  const auto& obstacles = unfences(action) ? fencings.not_unfenced : fencings.awaited;
  if (const auto why = obstacles.find(action.node); why != obstacles.end()) {
    return why->second;
  }
  const auto failed = fencings.failed.find(action.node);
  if (failed == fencings.failed.end()) {
    return {};
  }
  return unfences(action) ? "unfencing failed (" + failed->second + ")"
                          : failed_fencing_text(action.node, failed->second);
}

/// Empty if the action can run.
std::string why_impossible(const GraphAction& action, const Situation& situation) {
  if (action.kind == model::ActionKind::fence) {
    const std::string why = why_not_fenced(action, situation.fencings);
    if (action.runnable && why.empty()) {
      return {};
    }
    const std::string reason = model::summary_text(action.reason);
    return formatted("{} must be {}{}, but {}", action.node,
                     unfences(action) ? "unfenced" : "fenced",
                     reason.empty() ? "" : " (" + reason + ")", why);
  }
  if (!action.runnable) {
    const std::string reason = model::summary_text(action.reason);
    return describe(action) + " cannot run" + (reason.empty() ? "" : ": " + reason);
  }
  if (action.kind == model::ActionKind::pseudo) {
    return {};
  }
  if (situation.without_executor.contains(action.node)) {
    return describe(action) + " is waiting for mainstayd on that node";
  }
  if (const std::string target = migration_target(action);
      situation.without_executor.contains(target)) {
    return describe(action) + " is waiting for mainstayd on " + target;
  }
  // The scheduler starts this connection if it may not restart the container.
  if (starts_connection(action) && situation.lost_guests.contains(action.resource)) {
    return formatted(
        "guest node {} is lost, and stays offline until its container can be restarted",
        action.resource);
  }
  return {};
}

}  // namespace

std::string failed_fencing_text(const std::string& node, const std::string& reason) {
  return formatted(
      "fencing failed ({}). Repair the fence device, or power off the node manually and then run "
      "`mainstay stonith confirm {}`",
      reason, node);
}

Waits for_impossible_actions(const Draft& draft) {
  Waits waits;
  for (const std::size_t index : draft.planned(is_any)) {
    if (std::string why = why_impossible(draft[index], draft.situation()); !why.empty()) {
      waits.push_back({Wait::Kind::impossible, {index}, {}, std::move(why)});
    }
  }
  return waits;
}

}  // namespace mainstay::planner
