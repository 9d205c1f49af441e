// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/action_log.h"

#include <algorithm>
#include <iterator>

#include "core/base/format.h"

namespace mainstay::simulation {

std::string Action::text() const {
  return formatted("{} of {} on {}", notification.empty() ? task : notification + " notification",
                   instance, node_name(node));
}

void ActionLog::on_begin(const Action& action) {
  if (action.task == "migrate_to") {
    migration_targets_.insert(action.target);
  }
  std::erase_if(recent_, [this](const Action& each) { return each.end <= loop_.now(); });
  recent_.push_back(action);
  last_begin_ = loop_.now();
  const bool succeeds = action.exit_code == model::kOcfOk;
  const bool finds_promoted = action.exit_code == model::kOcfRunningPromoted;
  // After a cleanup, a probe may find the service that a failed action has left behind.
  if (action.task == "monitor" && (succeeds || finds_promoted)) {
    Progress& found = progress_[action.resource][{action.node, action.instance}];
    found.started = std::min(found.started, action.end);
    found.promoted = finds_promoted ? std::min(found.promoted, action.end) : found.promoted;
  }
  if (action.task == "monitor" && action.exit_code == model::kOcfErrGeneric) {
    progress_[action.resource].try_emplace({action.node, action.instance});
  }
  if (!action.changes_state()) {
    return;
  }
  begun_[action.plan].push_back(action);
  auto& places = progress_[action.resource];
  const Placement here{action.node, action.instance};
  const TimePoint done = succeeds ? action.end : TimePoint::max();
  if (action.task == "start") {
    places[here] = {.started = done};
  } else if (action.task == "migrate_to") {
    places[{action.target, action.instance}] = {.started = done};
  } else if (action.task == "promote" || action.task == "demote") {
    places[here].promoted = action.task == "promote" ? done : TimePoint::max();
  } else if (action.task == "stop") {
    places[here] = {};
    if (succeeds) {
      places.erase(here);
    }
  }
}

void ActionLog::on_killed(NodeId node, const std::string& instance) {
  const auto is_killed = [&](const Action& each) {
    return each.node == node && each.instance == instance;
  };
  for (const Action& action : running()) {
    if (is_killed(action) && action.changes_state()) {
      progress_[action.resource][{node, action.instance}] = {};
    } else if (is_killed(action) && action.task == "monitor") {
      progress_[action.resource].try_emplace({node, action.instance});
    }
  }
  std::erase_if(recent_, is_killed);
}

void ActionLog::on_results_lost(NodeId node, TimePoint since) {
  for (const auto& [plan, actions] : begun_) {
    for (const Action& action : actions) {
      if (action.node == node && action.task == "stop" && action.end > since) {
        progress_[action.resource].try_emplace({node, action.instance});
      }
    }
  }
}

std::vector<Action> ActionLog::running() const {
  std::vector<Action> found;
  std::ranges::copy_if(recent_, std::back_inserter(found),
                       [this](const Action& each) { return each.end > loop_.now(); });
  return found;
}

bool ActionLog::has_outlived_its_plan(const std::string& resource, const Plan& later) const {
  const NodeSet started = completed("start", resource);
  return std::ranges::any_of(begun_, [&](const auto& entry) {
    return entry.first != &later && std::ranges::any_of(entry.second, [&](const Action& action) {
             return action.resource == resource && action.end > later.time &&
                    (action.task != "start" || !started.contains(action.node));
           });
  });
}

NodeSet ActionLog::completed(const std::string& task, const std::string& resource) const {
  NodeSet nodes;
  if (const auto places = progress_.find(resource); places != progress_.end()) {
    for (const auto& [place, progress] : places->second) {
      if ((task == "start" ? progress.started : progress.promoted) <= loop_.now()) {
        nodes.insert(place.first);
      }
    }
  }
  return nodes;
}

bool ActionLog::has_unstopped(NodeId node) const {
  return std::ranges::any_of(
      progress_, [&](const auto& entry) { return unstopped(entry.first).contains(node); });
}

NodeSet ActionLog::unstopped(const std::string& resource) const {
  NodeSet nodes;
  if (const auto places = progress_.find(resource); places != progress_.end()) {
    for (const auto& [place, progress] : places->second) {
      nodes.insert(place.first);
    }
  }
  return nodes;
}

}  // namespace mainstay::simulation
