// SPDX-License-Identifier: Apache-2.0
// Classifies and names an action of a graph, or one that was dispatched.
#pragma once

#include <string>
#include <string_view>

#include "core/base/time.h"
#include "core/model/task.h"

namespace mainstay::model {

/// Empty if the action does not have that meta attribute.
template <class Action>
std::string_view meta_of(const Action& action, const char* name) {
  const auto found = action.meta.find(name);
  return found == action.meta.end() ? std::string_view() : found->second;
}

template <class Action>
bool is_probe(const Action& action) {
  return action.task == Task::monitor && action.interval == Duration{0};
}

/// Whether it is a notification that precedes ("pre") or follows ("post") its subject.
template <class Action>
bool is_notification(const Action& action, std::string_view type) {
  return action.task == Task::notify && meta_of(action, "notify_type") == type;
}

/// The task that a notification is about.
template <class Action>
Task notified_task(const Action& notification) {
  return std::string(meta_of(notification, "notify_operation"));
}

/// The task of the action, or of the action that it announces.
template <class Action>
Task subject_of(const Action& action) {
  return is_notification(action, "pre") ? notified_task(action) : action.task;
}

/// Whether this is an action of a connection resource. The replica completes those itself.
template <class Action>
bool is_of_connection(const Action& action) {
  return action.agent.type == "remote" && action.agent.provider == "pacemaker" &&
         action.task != Task::cancel;
}

template <class Action>
bool starts_connection(const Action& action) {
  return action.task == Task::start && is_of_connection(action);
}

/// Whether this fence action lets its node reach the storage again.
template <class Action>
bool unfences(const Action& action) {
  return meta_of(action, "stonith_action") == "on";
}

/// Empty unless the action is the first half of a live migration.
template <class Action>
std::string migration_target(const Action& action) {
  return std::string(action.task == Task::migrate_to ? meta_of(action, "migrate_target") : "");
}

/// The instances of a globally unique clone have numbers.
inline std::string without_number(std::string_view resource) {
  return std::string(resource.substr(0, resource.find(':')));
}

/// "start VIP on node1", for people.
template <class Action>
std::string describe(const Action& action) {
  if (action.task == Task::stonith) {
    return (unfences(action) ? "unfence " : "fence ") + action.node;
  }
  std::string text = is_probe(action) ? "probe" : action.task.name();
  text += action.resource.empty() ? "" : " " + action.resource;
  return action.node.empty() ? text : text + " on " + action.node;
}

}  // namespace mainstay::model
