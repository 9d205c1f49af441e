// SPDX-License-Identifier: Apache-2.0
// Turns the scheduler's graph into a plan that is safe in the present situation. Pure.
#pragma once

#include <functional>

#include "core/base/result.h"
#include "core/cib/document.h"
#include "core/planner/plan.h"
#include "core/planner/situation.h"

namespace mainstay::planner {

/// Runs the scheduler on a CIB.
using Schedule = std::function<Result<model::TransitionGraph>(const cib::Document&)>;

/// `graph` is the scheduler's result for `document`. `schedule` is called only to compare it with
/// the graph for another state of the unprobed resources or the lost daemons. It may be null if
/// only the blocked actions matter.
Plan make_plan(model::TransitionGraph graph, const cib::Document& document,
               const Situation& situation, const Schedule& schedule);

}  // namespace mainstay::planner
