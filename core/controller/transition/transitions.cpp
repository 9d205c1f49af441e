// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/transitions.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/controller/transition/dispatched.h"

namespace mainstay::controller {
namespace {

/// Thousands of actions may remain, and the planner reads little of them.
model::GraphAction outline_of(const model::GraphAction& action) {
  model::GraphAction outline;
  outline.kind = action.kind;
  outline.task = action.task;
  outline.resource = action.resource;
  outline.node = action.node;
  outline.interval = action.interval;
  const bool needs_all = is_of_connection(action) || action.kind == model::ActionKind::fence ||
                         action.task == Task::migrate_to || action.task == Task::migrate_from;
  return needs_all ? action : outline;
}

}  // namespace

const Transition* Transitions::maker_of(const std::string& key) const {
  const auto found =
      std::ranges::find_if(all_, [&](const Transition& each) { return each.has_made(key); });
  return found == all_.end() ? nullptr : &*found;
}

std::vector<planner::Unfinished> Transitions::hand_over(const InFlight& in_flight,
                                                        const OwedNotifications& owed,
                                                        const FormerRelations& former,
                                                        const std::set<std::string>& away) {
  std::vector<planner::Unfinished> unfinished;
  std::set<const Transition*> needed;
  const auto add = [&](const DispatchedAction& action, bool is_in_flight) {
    const Transition* maker = maker_of(action.key);
    const bool is_outdated = maker == nullptr || maker->is_aborted() || !maker->awaits(action.key);
    needed.insert(maker);
    unfinished.push_back({action.key, as_planned(action), is_in_flight, is_outdated,
                          is_outdated || maker->is_partial(action.key),
                          maker == nullptr ? former.of(action.key) : maker->plan().relations});
  };
  for (const auto& [key, action] : in_flight) {
    add(action, true);
  }
  for (const DispatchedAction& notification : owed.all()) {
    if (!will_send(notification.key)) {
      add(notification, false);
    }
  }
  for (Transition& transition : all_) {
    transition.for_each_remaining(
        [&](std::string key, const model::GraphAction& action, bool is_partial) {
          unfinished.push_back({std::move(key), outline_of(action), false, false, is_partial,
                                transition.plan().relations});
        });
    transition.retire();
  }
  // These are sent together with the first actions of the next plan.
  std::set<std::string> due;
  for (DispatchedAction& notification : owed.due(
           in_flight, [&](const DispatchedAction& each) { return away.contains(each.node); })) {
    due.insert(std::move(notification.key));
  }
  for (planner::Unfinished& each : unfinished) {
    each.is_in_flight = each.is_in_flight || due.contains(each.key);
  }
  all_.remove_if([&](const Transition& each) { return each.ended() && !needed.contains(&each); });
  has_newest_ = false;
  return unfinished;
}

Transition& Transitions::add(Transition transition) {
  has_newest_ = true;
  return all_.emplace_front(std::move(transition));
}

bool Transitions::awaits(const std::string& key) const {
  return std::ranges::any_of(all_, [&](const Transition& each) { return each.awaits(key); });
}

bool Transitions::will_send(const std::string& key) const {
  return std::ranges::any_of(all_, [&](const Transition& each) { return each.will_send(key); });
}

std::set<std::string> Transitions::fenced_nodes() const {
  std::set<std::string> names;
  for (const Transition& transition : all_) {
    for (std::string& name : transition.fenced_nodes()) {
      names.insert(std::move(name));
    }
  }
  return names;
}

void Transitions::finish(const std::string& key, bool success) {
  for (Transition& transition : all_) {
    transition.finish(key, success);
  }
}

bool Transitions::take_back(const std::string& key) {
  return std::ranges::any_of(all_, [&](Transition& each) { return each.take_back(key); });
}

void Transitions::abort() {
  std::ranges::for_each(all_, &Transition::abort);
}

void Transitions::mark_partial() {
  std::ranges::for_each(all_, &Transition::mark_partial);
}

bool Transitions::ended() const {
  return std::ranges::all_of(
      all_, [](const Transition& each) { return each.is_aborted() || each.ended(); });
}

void Transitions::check(Invariants& invariants, const InFlight& in_flight) const {
  bool ignores_sets = false;
  for (const Transition& transition : all_) {
    transition.check(invariants);
    ignores_sets = ignores_sets || transition.plan().ignores_sets;
  }
  if (all_.size() < 2 || ignores_sets) {
    return;
  }
  // An edit may join two busy sets, so only the relations of the later plan count.
  std::vector<std::pair<const Transition*, const DispatchedAction*>> changes;
  for (const auto& [key, action] : in_flight) {
    if (changes_state(action.task)) {
      changes.emplace_back(maker_of(key), &action);
    }
  }
  std::set<const Transition*> later;
  for (const Transition& transition : all_) {
    later.insert(&transition);
    std::set<std::string> own;
    for (const auto& [maker, action] : changes) {
      if (maker == &transition) {
        own.insert(transition.plan().relations->set_of(action->resource));
      }
    }
    for (const auto& [maker, action] : changes) {
      invariants.require(own.empty() || later.contains(maker) ||
                             !own.contains(transition.plan().relations->set_of(action->resource)),
                         "related resources run one transition at a time", action->resource);
    }
  }
}

}  // namespace mainstay::controller
