// SPDX-License-Identifier: Apache-2.0
// Classifies an DispatchedAction or a model::GraphAction.
#pragma once

#include <string>
#include <string_view>

#include "core/base/time.h"
#include "core/model/setback.h"

namespace mainstay::controller {

template <class Action>
bool is_probe(const Action& action) {
  return action.task == "monitor" && action.interval == Duration{0};
}

/// A node check is no part of a transition, is never in flight, and leaves no history.
template <class Action>
bool is_node_check(const Action& action) {
  return action.task == model::kNodeCheckTask && action.interval == Duration{0};
}

/// The meta attribute of a stop or a demotion that lists, separated by spaces, the resources that
/// the transition stops later on the same node. Agents do not receive it.
inline constexpr const char* kLaterStops = "mainstay-later-stops";

/// Whether the task gives a resource a role on its node.
inline bool is_activation(std::string_view task) {
  return task == "start" || task == "promote" || task == "migrate_from";
}

/// Whether the task ends a role of a resource on its node.
inline bool is_withdrawal(std::string_view task) {
  return task == "stop" || task == "demote" || task == "migrate_to";
}

inline bool changes_state(std::string_view task) {
  return is_activation(task) || is_withdrawal(task);
}

/// Whether other resources can be ordered after an action with this task.
inline bool is_orderable(std::string_view task) {
  return changes_state(task) || task == "notify" || task.starts_with("reload");
}

/// Whether it is a notification that precedes ("pre") or follows ("post") its subject.
template <class Action>
bool is_notification(const Action& action, std::string_view type) {
  const auto found = action.meta.find("notify_type");
  return action.task == "notify" && found != action.meta.end() && found->second == type;
}

/// Whether this is an action of a connection resource. The replica completes those itself.
template <class Action>
bool is_of_connection(const Action& action) {
  return action.agent.type == "remote" && action.agent.provider == "pacemaker" &&
         action.task != "cancel";
}

template <class Action>
bool starts_connection(const Action& action) {
  return action.task == "start" && is_of_connection(action);
}

/// The instances of a globally unique clone have numbers.
inline std::string without_number(const std::string& resource) {
  return resource.substr(0, resource.find(':'));
}

}  // namespace mainstay::controller
