// SPDX-License-Identifier: Apache-2.0
// The scheduler treats a resource without history as stopped, and plans other resources on that
// basis. These functions delay such actions until the probes have confirmed it. A probe that finds
// the resource active causes a new transition instead.
#pragma once

#include <functional>

#include "core/base/result.h"
#include "core/cib/document.h"
#include "core/controller/transition/transition.h"

namespace mainstay::controller {

/// Runs the scheduler with every unprobed resource (cib::mark_unprobed()) treated as active.
using AlternativePlanner = std::function<Result<model::TransitionGraph>()>;

/// `document` is the input of the transition. `alternative` is called only if it can matter.
void order_after_probes(Transition& transition, const cib::Document& document,
                        const AlternativePlanner& alternative);

}  // namespace mainstay::controller
