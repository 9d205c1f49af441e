// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/setback_review.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/healing/edits.h"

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

void log_step(Context& node, const model::HealingStep& step) {
  switch (step.kind) {
    case model::HealingStep::Kind::ban:
      node.note(LogLevel::warning, "resource_flapping",
                "a resource keeps failing on a node; stopping it there",
                {{"resource", step.resource}, {"node", step.node}});
      break;
    case model::HealingStep::Kind::retry:
      node.note(LogLevel::notice, "healing_retry", "trying a failed resource again",
                {{"resource", step.resource}, {"node", step.node}});
      break;
    case model::HealingStep::Kind::clear:
      node.note(LogLevel::notice, "healing_cleared",
                "clearing the recovered failures of a resource",
                {{"resource", step.resource}, {"node", step.node}});
      break;
    case model::HealingStep::Kind::defer:
      node.note(
          LogLevel::notice, "healing_deferred",
          "keeping the failures of a resource, because clearing them would interrupt a service",
          {{"resource", step.resource}, {"node", step.node}, {"protects", step.protects}});
      break;
    case model::HealingStep::Kind::forget:
      break;
  }
}

template <class Predicate>
void take_steps(Context& node, const model::HealingSteps& steps, const Predicate& is_ready) {
  cib::Change removals;
  for (const model::HealingStep& step : steps) {
    if (is_ready(step)) {
      log_step(node, step);
      healing::Attribute attribute = healing::attribute_of(step);
      node.send(NodeAttribute{step.node, std::move(attribute.name), std::move(attribute.value)});
      healing::add_removals(removals, node.cib(), step);
    }
  }
  if (!removals.empty()) {
    node.send_edit(std::move(removals));
  }
}

bool is_ban(const model::HealingStep& step) {
  return step.kind == model::HealingStep::Kind::ban;
}

}  // namespace

void SetbackReview::ban_flapping(Context& node, const model::HealingSteps& steps) {
  take_steps(node, steps, is_ban);
}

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
  const model::TransitionGraph& graph = transitions.newest()->graph();
  const model::Setbacks& setbacks = graph.setbacks;
  outages_.keep_only(setbacks, now);
  retries_.prune(now);
  const bool is_new = std::exchange(is_new_, false);
  if (is_new) {
    for (const auto& [name, attribute] : setbacks.obsolete) {
      node.send(NodeAttribute{name, attribute, std::nullopt});
    }
  }
  if (setbacks.resources.empty() && graph.healing.empty()) {
    return;
  }
  const auto wake = [this](std::optional<TimePoint> time) {
    due_ = time && (!due_ || *time < *due_) ? time : due_;
  };
  const std::set<std::string> busy = busy_resources(node, transitions);
  take_steps(node, graph.healing, [&](const model::HealingStep& step) {
    return is_new && !is_ban(step) && !busy.contains(step.resource);
  });
  RunActions checks;
  for (const model::Setback& setback : setbacks.resources) {
    if (busy.contains(setback.resource)) {
      wake(now + kWhileBusy);
    } else {
      wake(outages_.review(node, setback, forecast, checks));
      wake(setback.is_healed ? std::nullopt : retries_.review(node, setback));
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
