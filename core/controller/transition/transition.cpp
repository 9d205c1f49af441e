// SPDX-License-Identifier: Apache-2.0
// See transition.h.
#include "core/controller/transition/transition.h"

#include <algorithm>

#include "core/base/format.h"

namespace mainstay::controller {
namespace {

using planner::Fate;

/// This includes the pseudo-action that fences a guest.
bool is_fencing(const model::GraphAction& action) {
  return action.meta.contains("stonith_action");
}

bool notifies(const model::GraphAction& action) {
  return action.kind == model::ActionKind::resource && action.task == Task::notify;
}

}  // namespace

Transition::Transition(planner::Plan plan, std::uint64_t number, std::string uuid)
    : plan_(std::move(plan)),
      number_(number),
      uuid_(std::move(uuid)),
      progress_(plan_.steps.size()),
      begun_(std::move(plan_.begun)),
      has_notifications_(std::ranges::any_of(graph().actions, notifies)) {
  for (const auto& [key, index] : begun_) {
    progress_[index].phase = Phase::in_flight;
    in_flight_ += plan_.steps[index].fate == Fate::runs ? 1 : 0;
  }
  std::vector<std::size_t> free;
  for (std::size_t index = 0; index < progress_.size(); ++index) {
    progress_[index].missing = progress_[index].uncertain = plan_.steps[index].inputs;
    if (progress_[index].missing == 0) {
      free.push_back(index);
    }
  }
  for (const std::size_t index : free) {
    if (has_notifications_ && follows_inputs(index)) {
      become_certain(index);
    }
  }
  release(std::move(free));
  owed_.clear();  // Nothing has happened yet.
}

const model::GraphAction* Transition::action_at(std::size_t index) const {
  return index < graph().actions.size() ? &graph().actions[index] : nullptr;
}

std::string Transition::key_of(std::size_t index) const {
  const model::GraphAction& action = graph().actions[index];
  return formatted("{}:{}:{}:{}", action.id, number_, action.expected_rc, uuid_);
}

std::size_t Transition::index_of(const model::GraphAction& action) const {
  return static_cast<std::size_t>(&action - graph().actions.data());
}

bool Transition::has_made(std::string_view key) const {
  return key.ends_with(uuid_) &&
         key.substr(key.find(':') + 1).starts_with(std::to_string(number_) + ":");
}

/// The inputs of these steps are done.
void Transition::release(std::vector<std::size_t> free) {
  while (!free.empty()) {
    const std::size_t index = free.back();
    free.pop_back();
    const planner::Step& step = plan_.steps[index];
    if (progress_[index].phase != Phase::waiting ||
        (step.fate != Fate::runs && step.fate != Fate::deferred)) {
      continue;
    }
    needs_next_plan_ = needs_next_plan_ || (step.replans && !is_retired_);
    if (step.is_joint) {
      complete(index, free);
    } else if (step.fate == Fate::runs && !is_aborted_) {
      make_ready(index);
    }
  }
}

/// Adds the steps that waited for nothing else to `free`.
void Transition::complete(std::size_t index, std::vector<std::size_t>& free) {
  const planner::Step& step = plan_.steps[index];
  progress_[index].phase = Phase::done;
  if (const auto* action = action_at(index);
      action != nullptr && step.fate == Fate::runs && is_fencing(*action)) {
    become_certain(index);
  }
  for (const std::size_t dependent : step.dependents) {
    if (step.ends_set) {
      complete(dependent, free);
    } else if (--progress_[dependent].missing == 0) {
      free.push_back(dependent);
    }
  }
}

void Transition::make_ready(std::size_t index) {
  const model::GraphAction& action = graph().actions[index];
  ready_[action.node].emplace(-action.priority, index);
  if (is_probe(action)) {
    ready_probes_[action.node].emplace(-action.priority, index);
  }
}

void Transition::unready(std::size_t index) {
  const model::GraphAction& action = graph().actions[index];
  for (std::map<std::string, Ready>* by_node : {&ready_, &ready_probes_}) {
    if (const auto waiting = by_node->find(action.node); waiting != by_node->end()) {
      waiting->second.erase({-action.priority, index});
      if (waiting->second.empty()) {
        by_node->erase(waiting);
      }
    }
  }
}

std::optional<std::size_t> Transition::next_ready(const ActionBudget& budget, Only only) const {
  std::optional<std::pair<int, std::size_t>> best;
  for (const auto& [node, waiting] : only == Only::probes ? ready_probes_ : ready_) {
    if ((best && *best < *waiting.begin()) || !budget.on(node)) {
      continue;
    }
    const auto first = std::ranges::find_if(waiting, [&](const auto& entry) {
      return budget.has_room_to_migrate(graph().actions[entry.second]);
    });
    if (first != waiting.end() && (!best || *first < *best)) {
      best = *first;
    }
  }
  return best ? std::optional(best->second) : std::nullopt;
}

std::vector<Transition::Dispatch> Transition::take_ready(ActionBudget& budget, Only only) {
  std::vector<Dispatch> taken;
  while (const std::optional<std::size_t> index = next_ready(budget, only)) {
    budget.take(graph().actions[*index]);
    unready(*index);
    taken.push_back(begin(*index));
  }
  return taken;
}

Transition::Dispatch Transition::begin(std::size_t index) {
  Dispatch begun{&graph().actions[index], key_of(index)};
  progress_[index].phase = Phase::in_flight;
  begun_[begun.key] = index;
  ++in_flight_;
  if (!is_fencing(*begun.action)) {
    become_certain(index);
  }
  return begun;
}

std::vector<Transition::Dispatch> Transition::take_monitors_after(const model::GraphAction& start) {
  std::vector<Dispatch> taken;
  for (const std::size_t index : plan_.steps[index_of(start)].dependents) {
    const model::GraphAction* next = action_at(index);
    const planner::Step& step = plan_.steps[index];
    if (next != nullptr && next->interval > Duration{0} && next->task != Task::cancel &&
        next->resource == start.resource && next->node == start.node && step.fate == Fate::runs &&
        !step.is_joint && !step.replans && progress_[index].phase == Phase::waiting &&
        progress_[index].missing == 1) {
      taken.push_back(begin(index));
    }
  }
  return taken;
}

bool Transition::take_back(const std::string& key) {
  const auto found = begun_.find(key);
  if (is_aborted_ || found == begun_.end() || plan_.steps[found->second].fate != Fate::runs) {
    return false;
  }
  const std::size_t index = found->second;
  begun_.erase(found);
  --in_flight_;
  progress_[index].phase = Phase::waiting;
  if (progress_[index].missing == 0) {
    make_ready(index);
  }
  return true;
}

void Transition::finish(const std::string& key, bool success) {
  const auto found = begun_.extract(key);
  if (!found) {
    return;
  }
  const std::size_t index = found.mapped();
  in_flight_ -= plan_.steps[index].fate == Fate::runs ? 1 : 0;
  if (success) {
    std::vector<std::size_t> free;
    complete(index, free);
    release(std::move(free));
  } else {
    progress_[index].phase = Phase::failed;
  }
}

void Transition::skip(std::size_t index) {
  unready(index);
  std::vector<std::size_t> free;
  complete(index, free);
  release(std::move(free));
}

void Transition::abort() {
  is_aborted_ = true;
  ready_.clear();
  ready_probes_.clear();
}

/// An outdated transition matters only for the notifications that follow the fencing of a guest.
void Transition::retire() {
  is_retired_ = true;
  needs_next_plan_ = false;
  std::erase_if(begun_, [this](const auto& entry) {
    const bool is_own = plan_.steps[entry.second].fate == Fate::runs;
    const bool stays = is_own && !(is_aborted_ && is_fencing(graph().actions[entry.second]));
    in_flight_ -= is_own && !stays ? 1 : 0;
    return !stays;
  });
  const auto fences_guest = [](const model::GraphAction& action) {
    return action.kind == model::ActionKind::pseudo && is_fencing(action);
  };
  if (is_aborted_ && !(has_notifications_ && std::ranges::any_of(graph().actions, fences_guest))) {
    plan_ = {.relations = std::move(plan_.relations), .ignores_sets = plan_.ignores_sets};
    progress_ = std::vector<Progress>();
    begun_.clear();
    in_flight_ = 0;
  }
}

// As in Pacemaker, the notifications after an action are sent even if that action fails or its
// transition is aborted. A step is *certain* when no further decision can prevent it: an action
// when it has begun, a fencing when it has succeeded, and any other step with its inputs.

bool Transition::follows_inputs(std::size_t index) const {
  const planner::Step& step = plan_.steps[index];
  const model::GraphAction* action = action_at(index);
  if (step.fate == Fate::left_out) {
    const Task subject = notifies(*action) ? notified_task(*action) : Task();
    return step.reports_fencing && !is_retired_ && (step.is_joint || is_withdrawal(subject));
  }
  return step.fate == Fate::runs &&
         (action == nullptr || notifies(*action) || (step.is_joint && !is_fencing(*action)));
}

void Transition::become_certain(std::size_t index) {
  for (std::vector<std::size_t> open{index}; has_notifications_ && !open.empty();) {
    const std::size_t next = open.back();
    open.pop_back();
    if (std::exchange(progress_[next].is_certain, true)) {
      continue;
    }
    if (const auto* action = action_at(next); action != nullptr && notifies(*action)) {
      owe(next);
    }
    for (const std::size_t dependent : plan_.steps[next].dependents) {
      if (--progress_[dependent].uncertain == 0 && follows_inputs(dependent)) {
        open.push_back(dependent);
      }
    }
  }
}

/// An announcement is owed only with its notification, that is, if fencing has done the action.
void Transition::owe(std::size_t index) {
  const model::GraphAction& action = graph().actions[index];
  if (!is_notification(action, "post")) {
    announcements_.push_back(index);
    return;
  }
  std::erase_if(announcements_, [&](std::size_t each) {
    const model::GraphAction& announcement = graph().actions[each];
    const bool is_sent =
        progress_[each].phase != Phase::waiting && plan_.steps[each].fate == Fate::runs;
    const bool is_owed = !is_sent && notified_task(announcement) == notified_task(action) &&
                         without_number(announcement.resource) == without_number(action.resource);
    if (is_owed) {
      owed_.push_back(each);
    }
    return is_sent || is_owed;
  });
  owed_.push_back(index);
}

std::vector<Transition::Dispatch> Transition::take_owed() {
  std::vector<Dispatch> owed;
  for (const std::size_t index : std::exchange(owed_, {})) {
    const bool runs = plan_.steps[index].fate == Fate::runs;
    if (runs && progress_[index].phase != Phase::waiting) {
      continue;
    }
    owed.push_back({&graph().actions[index], key_of(index)});
    if (runs) {
      promised_.insert(owed.back().key);
    }
  }
  return owed;
}

std::vector<std::size_t> Transition::ready(const Filter& is_meant) const {
  std::vector<std::size_t> indices;
  for (const auto& [node, waiting] : ready_) {
    for (const auto& [priority, index] : waiting) {
      if (is_meant(graph().actions[index])) {
        indices.push_back(index);
      }
    }
  }
  return indices;
}

void Transition::for_each_remaining(
    const std::function<void(std::string, const model::GraphAction&, bool)>& visit) const {
  for (std::size_t index = 0; !is_aborted_ && !ended() && index < graph().actions.size(); ++index) {
    const planner::Step& step = plan_.steps[index];
    if (step.fate == Fate::runs && !step.is_joint && progress_[index].phase == Phase::waiting) {
      visit(key_of(index), graph().actions[index], is_partial_ || step.is_partial);
    }
  }
}

bool Transition::is_partial(const std::string& key) const {
  const auto found = begun_.find(key);
  return is_partial_ || found == begun_.end() || plan_.steps[found->second].is_partial;
}

std::vector<std::string> Transition::later_stops(const model::GraphAction& action) const {
  constexpr std::size_t kMaxSteps = 256;
  std::vector<std::string> names;
  std::vector<std::size_t> reached{index_of(action)};
  for (std::size_t next = 0; next < reached.size(); ++next) {
    for (const std::size_t index : plan_.steps[reached[next]].dependents) {
      const model::GraphAction* later = action_at(index);
      if (reached.size() == kMaxSteps) {
        return names;
      }
      if ((later != nullptr && is_activation(later->task)) ||
          progress_[index].phase != Phase::waiting || plan_.steps[index].fate == Fate::left_out ||
          std::ranges::count(reached, index) > 0) {
        continue;
      }
      reached.push_back(index);
      if (later != nullptr && later->kind == model::ActionKind::resource &&
          later->task == Task::stop && later->node == action.node &&
          later->resource != action.resource) {
        names.push_back(later->resource);
      }
    }
  }
  return names;
}

std::vector<std::string> Transition::fenced_nodes() const {
  std::vector<std::string> names;
  for (std::size_t index = 0; !is_aborted_ && index < graph().actions.size(); ++index) {
    const model::GraphAction& action = graph().actions[index];
    const Phase phase = progress_[index].phase;
    if (action.kind == model::ActionKind::fence && !unfences(action) &&
        (phase == Phase::in_flight || phase == Phase::done)) {
      names.push_back(action.node);
    }
  }
  return names;
}

std::vector<std::string> Transition::waits() const {
  std::vector<std::string> sentences;
  for (const planner::NamedWait& wait : plan_.waits) {
    if (progress_[wait.step].phase == Phase::waiting) {
      sentences.push_back(wait.sentence);
    }
  }
  return sentences;
}

void Transition::check(Invariants& invariants) const {
  invariants.require(!is_aborted_ || ready_.empty(), "an outdated transition starts no action");
  invariants.require(in_flight_ <= begun_.size(), "each action in flight has a key");
  for (const auto& [node, waiting] : ready_) {
    const std::size_t next = waiting.begin()->second;
    invariants.require(progress_[next].missing == 0 && progress_[next].phase == Phase::waiting &&
                           plan_.steps[next].fate == Fate::runs,
                       "an action is ready only after all its waits", node);
  }
}

}  // namespace mainstay::controller
