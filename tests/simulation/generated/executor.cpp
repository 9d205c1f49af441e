// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/executor.h"

#include <algorithm>
#include <utility>

#include "tests/simulation/generated/fence_agent.h"
#include "tests/simulation/generated/resource_agent.h"
#include "tests/simulation/generated/world.h"

namespace mainstay::generated {

Executor::Executor(World& world, Node& node)
    : world_(world), node_(node), started_(node.run_directory()) {}

void Executor::run(const model::ActionRequest& request, executor::Completion done) {
  std::deque<Job>& queue = queues_[request.resource];
  queue.push_back({request, std::move(done)});
  if (queue.size() == 1) {
    activate(queue.front());
  }
}

void Executor::cancel(std::uint64_t call_id) {
  for (auto& [resource, queue] : queues_) {
    const auto job =
        std::ranges::find(queue, call_id, [](const Job& each) { return each.request.call_id; });
    if (job != queue.end() && job != queue.begin()) {
      model::ActionOutcome outcome;
      outcome.call_id = call_id;
      outcome.status = model::OperationStatus::cancelled;
      node_.daemon->after(Duration{0}, [done = job->done, outcome] { done(outcome); });
      queue.erase(job);
    }
  }
}

controller::StartedHere Executor::started() const {
  controller::StartedHere list;
  for (const auto& [resource, entry] : started_.entries()) {
    list.resources.push_back(resource);
  }
  std::ranges::sort(list.resources);
  return list;
}

void Executor::activate(Job& job) {
  if (auto fitting = started_.fitted(job.request)) {
    job.requested = std::exchange(job.request, std::move(*fitting));
  }
  const model::ActionRequest& request = job.request;
  static_cast<void>(started_.begins(request));  // The run directory has no faults.
  const AgentRun run =
      request.agent.standard == "stonith"
          ? run_fence_agent(world_, node_, request, started_.entries().contains(request.resource))
          : run_resource_agent(world_, node_, request);
  if (request.interval == Duration{0} || run.outcome.status != model::OperationStatus::done) {
    world_.trace("{} runs {} {}: rc {} after {} ms", node_.name, request.action, request.resource,
                 run.outcome.exit_code, run.outcome.took.count());
  }
  node_.daemon->after_in_agent(run.outcome.took, [this, run, resource = request.resource] {
    if (run.on_completion) {
      run.on_completion();
    }
    node_.daemon->after(Duration{0}, [this, run, resource] { finish(resource, run.outcome); });
  });
}

void Executor::finish(const std::string& resource, model::ActionOutcome outcome) {
  std::deque<Job>& queue = queues_.at(resource);
  Job& job = queue.front();
  if (auto next = started_.after_adoption(job.request, outcome.status, outcome.exit_code)) {
    job.request = std::move(*next);
    activate(job);
    return;
  }
  if (std::string doubt = started_.doubt(job.request, outcome.status, outcome.exit_code);
      !doubt.empty()) {
    outcome.status = model::OperationStatus::done;
    outcome.exit_code = model::kOcfErrGeneric;
    outcome.exit_reason = std::move(doubt);
  }
  if (job.requested && !job.requested->agent.type.empty() &&
      executor::StartedResources::is_over(job.request, outcome.status, outcome.exit_code)) {
    started_.forget(resource);
    job.request = *job.requested;
    job.requested.reset();
    activate(job);
    return;
  }
  started_.ended(job.request, outcome.status, outcome.exit_code);
  outcome.call_id = job.request.call_id;
  if (job.requested) {
    outcome.run_as = model::RunAs{job.request.agent, job.request.parameters};
  }
  const executor::Completion done = std::move(job.done);
  queue.pop_front();
  if (!queue.empty()) {
    activate(queue.front());
  }
  done(std::move(outcome));
}

}  // namespace mainstay::generated
