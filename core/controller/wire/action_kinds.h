// SPDX-License-Identifier: Apache-2.0
// Classifies a DispatchedAction.
#pragma once

#include "core/model/action_kinds.h"

namespace mainstay::controller {

using model::describe;
using model::is_notification;
using model::is_of_connection;
using model::is_probe;
using model::meta_of;
using model::migration_target;
using model::notified_task;
using model::starts_connection;
using model::Task;
using model::without_number;

/// A node check is no part of a transition, is never in flight, and leaves no history.
template <class Action>
bool is_node_check(const Action& action) {
  return action.task == Task::validate_all && action.interval == Duration{0};
}

/// The meta attribute of a stop or a demotion that lists, separated by spaces, the resources that
/// the transition stops later on the same node. Agents do not receive it.
inline constexpr const char* kLaterStops = "mainstay-later-stops";

/// The meta attribute of a monitor that is sent together with the start of its resource. It has the
/// key of that start. Agents do not receive it. See local/chained_monitors.h.
inline constexpr const char* kAfterStart = "mainstay-after-start";

template <class Action>
bool is_chained(const Action& action) {
  return action.interval > Duration{0} && action.meta.contains(kAfterStart);
}

}  // namespace mainstay::controller
