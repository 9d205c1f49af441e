// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/setback_review.h"

#include <algorithm>
#include <set>
#include <utility>

namespace mainstay::controller {
namespace {

constexpr Duration kWhileBusy{250};
/// The results of many checks share one review.
constexpr Duration kAfterCheck{10};

std::set<std::string> busy_resources(const Context& node, const Transitions& transitions) {
  std::set<std::string> names;
  for (const auto& [key, action] : node.in_flight()) {
    names.insert(action.resource);
  }
  for (const Transition& transition : transitions) {
    transition.for_each_remaining([&](const std::string&, const model::GraphAction& action, bool) {
      names.insert(action.resource);
    });
  }
  const planner::Plan& plan = transitions.newest()->plan();
  for (std::size_t index = 0; !names.empty() && index < plan.graph.actions.size(); ++index) {
    if (const planner::Fate fate = plan.steps[index].fate;
        fate == planner::Fate::deferred || fate == planner::Fate::left_out) {
      names.insert(plan.graph.actions[index].resource);
    }
  }
  return names;
}

}  // namespace

void SetbackReview::take_check(Context& node, const OperationResult& check) {
  outages_.take(node, check);
  if (const TimePoint soon = node.now().steady + kAfterCheck; !due_ || soon < *due_) {
    due_ = soon;
    node.emit(ArmTimer{Timer::setbacks, soon});
  }
}

void SetbackReview::run(Context& node, const Transitions& transitions,
                        const Outages::Forecast& forecast) {
  const TimePoint now = node.now().steady;
  if (!due_ || now < *due_) {
    return;
  }
  due_.reset();
  const model::Setbacks& setbacks = transitions.newest()->graph().setbacks;
  outages_.keep_only(setbacks, now);
  retries_.prune(now);
  if (std::exchange(is_new_, false)) {
    for (const auto& [name, attribute] : setbacks.obsolete) {
      node.send(NodeAttribute{name, attribute, std::nullopt});
    }
  }
  if (setbacks.resources.empty()) {
    return;
  }
  const auto wake = [this](std::optional<TimePoint> time) {
    due_ = time && (!due_ || *time < *due_) ? time : due_;
  };
  const std::set<std::string> busy = busy_resources(node, transitions);
  RunActions checks;
  for (const model::Setback& setback : setbacks.resources) {
    if (busy.contains(setback.resource)) {
      wake(now + kWhileBusy);
    } else {
      wake(outages_.review(node, setback, forecast, checks));
      wake(retries_.review(node, setback));
    }
  }
  if (!checks.actions.empty()) {
    node.send(std::move(checks));
  }
  if (due_) {
    node.emit(ArmTimer{Timer::setbacks, *due_});
  }
}

}  // namespace mainstay::controller
