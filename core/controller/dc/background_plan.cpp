// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/background_plan.h"

#include <utility>

#include "core/controller/replica/operation_records.h"

namespace mainstay::controller {

BackgroundPlan::BackgroundPlan(std::function<Result<Transition>(Reasons&)> compute,
                               const InFlight& in_flight)
    : job_(std::make_shared<Job>()) {
  job_->compute = std::move(compute);
  for (const auto& [key, action] : in_flight) {
    results_.try_emplace(key);
  }
}

std::function<void()> BackgroundPlan::job() const {
  // The job also frees the copy of the CIB.
  return [job = job_] { job->transition = std::exchange(job->compute, nullptr)(job->reasons); };
}

void BackgroundPlan::missed(const OperationResult& result) {
  const auto awaited = results_.find(result.action.key);
  if (awaited != results_.end() && !awaited->second) {
    awaited->second = result;
  } else {
    changed_resources_.insert(result.action.resource);
  }
}

BackgroundPlan::Outcome BackgroundPlan::take() {
  Outcome outcome{std::move(*job_->transition), std::move(job_->reasons)};
  Result<Transition>& transition = outcome.transition;
  outcome.is_urgent = has_missed_attribute_ || !changed_resources_.empty();
  for (const auto& [key, result] : results_) {
    if (result && !(transition && transition->finish(*result))) {
      changed_resources_.insert(result->action.resource);
      outcome.is_urgent = outcome.is_urgent || !has_found_active(*result);
    }
  }
  outcome.is_superseded = has_missed_attribute_ || !changed_resources_.empty();
  if (transition) {
    for (const auto& [key, success] : ends_) {
      transition->finish(key, success);
    }
    outcome.has_withheld = outcome.is_superseded && transition->withhold(changed_resources_);
  }
  return outcome;
}

}  // namespace mainstay::controller
