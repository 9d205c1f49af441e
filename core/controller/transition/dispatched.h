// SPDX-License-Identifier: Apache-2.0
// Converts between the actions of a graph and those in messages.
#pragma once

#include <string>

#include "core/controller/wire/messages.h"
#include "core/model/transition_graph.h"

namespace mainstay::controller {

inline DispatchedAction as_dispatched(const model::GraphAction& action, std::string key) {
  return {.key = std::move(key),
          .node = action.node,
          .resource = action.resource,
          .task = action.task,
          .agent = action.agent,
          .interval = action.interval,
          .timeout = action.timeout,
          .on_fail = action.on_fail,
          .parameters = action.parameters,
          .own_parameters = action.own_parameters,
          .meta = action.meta};
}

/// Only what the planner reads of an unfinished action.
inline model::GraphAction as_planned(const DispatchedAction& action) {
  model::GraphAction planned;
  planned.kind = action.resource.empty() ? model::ActionKind::cluster : model::ActionKind::resource;
  planned.task = action.task;
  planned.resource = action.resource;
  planned.node = action.node;
  planned.agent = action.agent;
  planned.interval = action.interval;
  planned.parameters = action.parameters;
  planned.meta = action.meta;
  return planned;
}

}  // namespace mainstay::controller
