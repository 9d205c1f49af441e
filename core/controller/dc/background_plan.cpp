// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/background_plan.h"

#include <utility>

#include "core/controller/replica/operation_records.h"

namespace mainstay::controller {

BackgroundPlan::BackgroundPlan(std::function<Result<planner::Plan>(Reasons&)> compute,
                               std::set<std::string> awaited)
    : job_(std::make_shared<Job>()), awaited_(std::move(awaited)) {
  job_->compute = std::move(compute);
}

std::function<void()> BackgroundPlan::job() const {
  // The job also frees the copy of the CIB.
  return [job = job_] { job->plan = std::exchange(job->compute, nullptr)(job->reasons); };
}

void BackgroundPlan::missed_end(const std::string& key, bool success) {
  if (awaited_.erase(key) > 0) {
    ends_.emplace_back(key, success);
  }
}

void BackgroundPlan::missed_surprise(const OperationResult& result) {
  changed_resources_.insert(result.action.resource);
  is_urgent_ = is_urgent_ || !has_found_active(result);
}

Result<planner::Plan> BackgroundPlan::take(Reasons& reasons) {
  reasons = std::move(job_->reasons);
  return std::move(*job_->plan);
}

bool BackgroundPlan::catch_up(Transition& transition) const {
  for (const auto& [key, success] : ends_) {
    transition.finish(key, success);
  }
  if (!is_superseded()) {
    return false;
  }
  const cib::Relations& relations = *transition.plan().relations;
  std::set<std::string> changed;
  for (const std::string& resource : changed_resources_) {
    changed.insert(relations.set_of(resource));
  }
  const std::vector<std::size_t> doubtful = transition.ready([&](const model::GraphAction& action) {
    return action.task == Task::promote || action.task == Task::do_shutdown ||
           (!is_probe(action) && changed.contains(relations.set_of(action.resource)));
  });
  for (const std::size_t index : doubtful) {
    transition.withhold(index);
  }
  return !doubtful.empty();
}

}  // namespace mainstay::controller
