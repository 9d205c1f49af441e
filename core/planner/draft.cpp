// SPDX-License-Identifier: Apache-2.0
#include "core/planner/draft.h"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "core/base/format.h"
#include "core/cib/settings.h"

namespace mainstay::planner {
namespace {

// The sentences are sent to all members, and thousands of names would be unreadable.
constexpr std::size_t kNamedDependents = 20;
constexpr std::size_t kNamedCauses = 3;
constexpr std::size_t kNamedWaits = 10;

/// The fate of a step that would run, after an input with that fate.
Fate inherited(Fate input) {
  return input == Fate::runs || input == Fate::blocked ? input : Fate::deferred;
}

}  // namespace

Draft::Draft(model::TransitionGraph graph, const cib::Document& document,
             const Situation& situation, const Schedule& schedule)
    : document_(document),
      situation_(situation),
      schedule_(schedule),
      plan_{.graph = std::move(graph), .relations = std::make_shared<cib::Relations>(document)} {
  const std::vector<GraphAction>& actions = plan_.graph.actions;
  plan_.steps.resize(actions.size());
  inputs_.resize(actions.size() + situation.unfinished.size());
  std::unordered_map<int, std::size_t> index_of;
  for (std::size_t index = 0; index < actions.size(); ++index) {
    index_of[actions[index].id] = index;
    plan_.steps[index].is_joint = actions[index].kind == model::ActionKind::pseudo;
  }
  for (std::size_t index = 0; index < actions.size(); ++index) {
    for (const int input : actions[index].inputs) {
      if (const auto found = index_of.find(input); found != index_of.end()) {
        inputs_[index].push_back(found->second);
      }
    }
  }
  for (const Unfinished& each : situation.unfinished) {
    plan_.begun[each.key] = plan_.steps.size();
    plan_.steps.push_back({.fate = Fate::unfinished});
  }
  plan_.ignores_sets = is_stopping_everything() || !document.attribute("leaving-alone").empty();
}

bool Draft::is_stopping_everything() const {
  if (document_.attribute("have-quorum") != "0" || !document_.attribute("quorum-awaited").empty()) {
    return false;
  }
  return cib::Settings(document_).cluster().stops_without_quorum();
}

const Unfinished* Draft::unfinished_at(std::size_t index) const {
  const std::size_t first = plan_.graph.actions.size();
  return index < first ? nullptr : &situation_.unfinished.at(index - first);
}

const GraphAction& Draft::operator[](std::size_t index) const {
  const Unfinished* earlier = unfinished_at(index);
  return earlier == nullptr ? plan_.graph.actions[index] : earlier->action;
}

std::string Draft::set_of(std::size_t index) const {
  const GraphAction& action = (*this)[index];
  return action.resource.empty() ? action.task.name() + " " + action.node
                                 : relations().set_of(action.resource);
}

Indices Draft::select(std::size_t begin, std::size_t end, const Filter& is_meant) const {
  Indices indices;
  for (std::size_t index = begin; index < end; ++index) {
    if (is_meant((*this)[index])) {
      indices.push_back(index);
    }
  }
  return indices;
}

Indices Draft::planned(const Filter& is_meant) const {
  return select(0, plan_.graph.actions.size(), is_meant);
}

Indices Draft::unfinished(const Filter& is_meant) const {
  const std::size_t first = plan_.graph.actions.size();
  return select(first, first + situation_.unfinished.size(), is_meant);
}

Indices Draft::operations(const Filter& is_meant) const {
  return select(0, plan_.graph.actions.size() + situation_.unfinished.size(),
                [&](const GraphAction& action) {
                  return action.kind == model::ActionKind::resource && is_meant(action);
                });
}

Indices Draft::own_operations(const Filter& is_meant) const {
  Indices indices = operations(is_meant);
  std::erase_if(indices, [this](std::size_t index) {
    return unfinished_at(index) != nullptr || is_left_out(index);
  });
  return indices;
}

void Draft::add(const Wait& wait) {
  if (wait.kind == Wait::Kind::left_out) {
    leave_out(wait);
    return;
  }
  if (wait.kind == Wait::Kind::impossible) {
    impossible_.insert(wait.actions.begin(), wait.actions.end());
  }
  Wait own = wait;
  std::erase_if(own.actions, [this](std::size_t index) { return is_left_out(index); });
  if (own.actions.empty()) {
    return;
  }
  if (own.kind == Wait::Kind::ordered || own.kind == Wait::Kind::preferred) {
    order(std::move(own));
    return;
  }
  for (const std::size_t index : own.actions) {
    plan_.steps[index].fate = Fate::blocked;
  }
  blocks_.push_back(std::move(own));
}

/// One step between two lists keeps the number of edges linear.
std::size_t Draft::join(const Indices& inputs) {
  plan_.steps.push_back({.is_joint = true});
  inputs_.push_back(inputs);
  return inputs_.size() - 1;
}

void Draft::order(Wait wait) {
  if (wait.after.empty()) {
    return;
  }
  if (wait.kind == Wait::Kind::preferred) {
    const std::set<std::size_t> required = prerequisites_of(wait.after);
    const auto rest =
        std::stable_partition(wait.actions.begin(), wait.actions.end(),
                              [&](std::size_t index) { return !required.contains(index); });
    if (rest != wait.actions.end() && plan_.omitted_waits.size() < kNamedWaits) {
      plan_.omitted_waits.push_back(formatted("{} cannot wait for {}, which would form a loop: {}",
                                              names_of({rest, wait.actions.end()}, kNamedCauses),
                                              names_of(wait.after, kNamedCauses), wait.cause));
    }
    wait.actions.erase(rest, wait.actions.end());
  }
  const std::size_t joint = join(wait.after);
  for (const std::size_t index : wait.actions) {
    inputs_[index].push_back(joint);
  }
  waits_.push_back({joint, std::move(wait)});
}

void Draft::leave_out(const Wait& wait) {
  const auto any_is = [&](bool Unfinished::*flag, bool value) {
    return std::ranges::any_of(
        wait.after, [&](std::size_t index) { return unfinished_at(index)->*flag == value; });
  };
  const bool is_outdated = !any_is(&Unfinished::is_outdated, false);
  const std::size_t joint = join(wait.after);
  plan_.steps[joint].ends_set = true;
  plan_.steps[joint].replans = any_is(&Unfinished::needs_next_plan, true);
  plan_.steps[joint].dependents = wait.actions;
  for (const std::size_t index : wait.actions) {
    plan_.steps[index].fate = Fate::left_out;
    plan_.steps[index].reports_fencing = is_outdated;
  }
  plan_.busy_sets.insert(set_of(wait.actions.empty() ? wait.after.front() : wait.actions.front()));
  if (is_outdated) {
    waits_.push_back({joint, wait});
  }
}

std::set<std::size_t> Draft::prerequisites_of(Indices indices) const {
  std::set<std::size_t> found;
  while (!indices.empty()) {
    const std::size_t index = indices.back();
    indices.pop_back();
    for (const std::size_t input : is_left_out(index) ? Indices() : inputs_[index]) {
      if (found.insert(input).second) {
        indices.push_back(input);
      }
    }
  }
  return found;
}

/// Fencing belongs to no set. An operation that is running serves every plan that requires it.
void Draft::adopt_fencing() {
  const auto& running = situation_.fencings.running;
  const auto is_running = [&](const GraphAction& action) {
    const auto found = running.find(action.node);
    return action.kind == model::ActionKind::fence && found != running.end() &&
           (found->second.action == "on") == unfences(action);
  };
  for (const std::size_t index : running.empty() ? Indices() : planned(is_running)) {
    if (can_start(index) && !is_left_out(index) &&
        plan_.begun.emplace(running.at((*this)[index].node).id, index).second) {
      inputs_[index].clear();
    }
  }
}

/// Returns the steps that are part of a loop, or follow one.
Indices Draft::decide_fates() {
  std::vector<Step>& steps = plan_.steps;
  std::vector<std::size_t> missing(steps.size());
  Indices decided;
  for (std::size_t index = 0; index < steps.size(); ++index) {
    steps[index].inputs = inputs_[index].size();
    for (const std::size_t input : inputs_[index]) {
      steps[input].dependents.push_back(index);
    }
    missing[index] = is_left_out(index) ? 0 : inputs_[index].size();
    if (missing[index] == 0) {
      decided.push_back(index);
    }
  }
  while (!decided.empty()) {
    const Step& step = steps[decided.back()];
    decided.pop_back();
    for (const std::size_t index : step.dependents) {
      if (is_left_out(index)) {
        continue;
      }
      if (steps[index].fate != Fate::blocked && step.fate != Fate::runs) {
        steps[index].fate = inherited(step.fate);
      }
      if (--missing[index] == 0) {
        decided.push_back(index);
      }
    }
  }
  Indices looping;
  for (std::size_t index = 0; index < steps.size(); ++index) {
    if (missing[index] > 0) {
      steps[index].fate = Fate::blocked;
      looping.push_back(index);
    }
  }
  return looping;
}

void Draft::mark_partial_sets() {
  std::unordered_set<std::string> partial;
  for (std::size_t index = 0; index < plan_.graph.actions.size(); ++index) {
    if (Step& step = plan_.steps[index]; step.fate == Fate::deferred && !step.is_joint) {
      step.replans = true;
      partial.insert(set_of(index));
    }
  }
  for (std::size_t index = 0; !partial.empty() && index < plan_.graph.actions.size(); ++index) {
    plan_.steps[index].is_partial = partial.contains(set_of(index));
  }
}

bool Draft::is_worth_naming(std::size_t index) const {
  return !plan_.steps[index].is_joint && (*this)[index].interval == Duration{0};
}

std::string Draft::names_of(const Indices& indices, std::size_t limit) const {
  std::vector<std::string> names;
  for (std::size_t at = 0; at < std::min(indices.size(), limit); ++at) {
    names.push_back(describe((*this)[indices[at]]));
  }
  const std::string text = mainstay::join(names, ", ");
  return limit < indices.size() ? formatted("{} and {} more", text, indices.size() - limit) : text;
}

/// The actions that will not run because these do not, in the graph's order.
Indices Draft::dependents_of(const Indices& indices) const {
  std::set<std::size_t> reached;
  for (Indices open = indices; !open.empty();) {
    const std::size_t next = open.back();
    open.pop_back();
    for (const std::size_t dependent : plan_.steps[next].dependents) {
      if (!is_left_out(dependent) && reached.insert(dependent).second) {
        open.push_back(dependent);
      }
    }
  }
  std::erase_if(
      reached, [&](std::size_t each) { return each == indices.front() || !is_worth_naming(each); });
  return {reached.begin(), reached.end()};
}

void Draft::name_blocked(const Indices& looping) {
  for (const Wait& block : blocks_) {
    const Indices others =
        block.kind == Wait::Kind::impossible ? dependents_of(block.actions) : Indices();
    plan_.blocked.push_back(
        others.empty() ? block.cause
                       : block.cause + "; this blocks: " + names_of(others, kNamedDependents));
  }
  Indices named = looping;
  std::erase_if(named, [this](std::size_t index) { return !is_worth_naming(index); });
  if (!named.empty()) {
    plan_.blocked.push_back("the order of some actions forms a loop; this blocks: " +
                            names_of(named, kNamedDependents));
  }
}

void Draft::name_waits() {
  for (auto& [joint, wait] : waits_) {
    if (plan_.waits.size() == kNamedWaits) {
      return;
    }
    std::unordered_set<std::string> awaited;
    for (const std::size_t index : wait.after) {
      awaited.insert(describe((*this)[index]));
    }
    // The graph can repeat an action that is in flight.
    std::erase_if(wait.actions, [&](std::size_t index) {
      return !is_worth_naming(index) || plan_.steps[index].fate == Fate::blocked ||
             awaited.contains(describe((*this)[index]));
    });
    if (!wait.actions.empty()) {
      plan_.waits.push_back(
          {joint, formatted("{} {} for {}: {}", names_of(wait.actions, kNamedDependents),
                            wait.actions.size() == 1 ? "waits" : "wait",
                            names_of(wait.after, kNamedCauses), wait.cause)});
    }
  }
}

Plan Draft::finish() && {
  adopt_fencing();
  name_blocked(decide_fates());
  mark_partial_sets();
  name_waits();
  return std::move(plan_);
}

}  // namespace mainstay::planner
