// SPDX-License-Identifier: Apache-2.0
#include "core/executor/confirmations.h"

#include <utility>

namespace mainstay::executor {

std::optional<Confirmations::ScriptResult> Confirmations::confirm(
    const model::ActionRequest& monitor, const std::string& observation, TimePoint now) {
  Entry& entry = resources_[monitor.resource][monitor.interval];
  if (entry.result && entry.observation == observation && now - entry.observed < kLifetime &&
      entry.agent == monitor.agent && entry.parameters == monitor.parameters) {
    return entry.result;
  }
  entry = {monitor.agent, monitor.parameters, observation, now, std::nullopt};
  return std::nullopt;
}

void Confirmations::doubt(const model::ActionRequest& monitor) {
  if (const auto resource = resources_.find(monitor.resource); resource != resources_.end()) {
    resource->second.erase(monitor.interval);
  }
}

void Confirmations::script_ended(const model::ActionRequest& action, model::OperationStatus status,
                                 ScriptResult result) {
  const auto resource = resources_.find(action.resource);
  if (resource == resources_.end()) {
    return;
  }
  const auto entry = resource->second.find(action.interval);
  const bool is_healthy =
      status == model::OperationStatus::done &&
      (result.exit_code == model::kOcfOk || result.exit_code == model::kOcfRunningPromoted);
  if (is_healthy && action.action == "monitor" && entry != resource->second.end()) {
    entry->second.result = std::move(result);
  } else if (!is_healthy || action.action != "monitor" || action.interval == Duration{0}) {
    resources_.erase(resource);
  }
}

}  // namespace mainstay::executor
