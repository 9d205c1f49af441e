// SPDX-License-Identifier: Apache-2.0
// What an action does.
#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>

namespace mainstay::model {

/// A task that mainstay knows, or any other by its name: that of a pseudo-action, of an agent's own
/// operation, or of a later release. The name is what agents, histories and messages use.
class Task {
 public:
  enum Kind : std::uint8_t {
    other,
    start,
    stop,
    promote,
    demote,
    migrate_to,
    migrate_from,
    monitor,
    notify,
    reload,
    reload_agent,
    validate_all,
    cancel,
    remove,  ///< "delete"
    lrm_delete,
    clear_failcount,
    do_shutdown,
    stonith,
  };

  Task() = default;
  Task(Kind kind);
  Task(std::string name);
  Task(const char* name) : Task(std::string(name)) {}

  Kind kind() const { return kind_; }
  const std::string& name() const { return name_; }

  bool operator==(const Task& task) const { return name_ == task.name_; }
  bool operator==(Kind kind) const { return kind_ == kind; }
  /// A misspelled name would never be equal.
  template <std::convertible_to<std::string_view> Text>
  bool operator==(const Text&) const = delete;

 private:
  std::string name_;
  Kind kind_ = other;
};

/// Whether the task gives a resource a role on its node.
inline bool is_activation(const Task& task) {
  return task == Task::start || task == Task::promote || task == Task::migrate_from;
}

/// Whether the task ends a role of a resource on its node.
inline bool is_withdrawal(const Task& task) {
  return task == Task::stop || task == Task::demote || task == Task::migrate_to;
}

inline bool changes_state(const Task& task) {
  return is_activation(task) || is_withdrawal(task);
}

inline bool is_reload(const Task& task) {
  return task == Task::reload || task == Task::reload_agent;
}

/// Whether other resources can be ordered after an action with this task.
inline bool is_orderable(const Task& task) {
  return changes_state(task) || task == Task::notify || is_reload(task);
}

}  // namespace mainstay::model
