// SPDX-License-Identifier: Apache-2.0
// Makes a plan from a replica: the scheduler's graph, given what is in flight. Pure.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/controller/transition/in_flight_order.h"
#include "core/controller/transition/transition.h"
#include "core/model/transition_graph.h"

namespace mainstay::model {
struct ClusterState;
}
namespace mainstay::scheduler {
struct PlacementTrace;
}

namespace mainstay::controller {

/// An attribute of the CIB for one plan: see core/scheduler/unsupported.h.
inline constexpr const char* kRemotesUnsupported = "remotes-unsupported";

/// CIB and time to graph. The default is the real scheduler; tests may give their own.
using Planner = std::function<Result<model::TransitionGraph>(const cib::Document&, LocalTime)>;

/// Why resources are stopped or moved, as text. The key for a decision is its subject. The key for
/// an action is "RESOURCE NODE", because actions do not number the instances of an anonymous clone.
using Reasons = std::map<std::string, std::string>;
using Explainer = Reasons (*)(const model::ClusterState&, const scheduler::PlacementTrace&,
                              const model::TransitionGraph&);

/// core/scheduler. With `explain`, each run replaces `*reasons`, which must outlive the planner.
Planner real_planner(Explainer explain = nullptr, Reasons* reasons = nullptr);

/// A start, stop, promotion or demotion in flight may still be required. The graph then contains
/// it, and its successors wait. Otherwise the plan starts from its success, because it cannot be
/// undone. No action runs on the `lost` nodes. The transition has the additional orderings of the
/// *_order.h files.
Result<Transition> make_plan(const Planner& planner, const cib::Document& document,
                             const InFlight& in_flight, const std::set<std::string>& lost,
                             const Fencings& fencings, LocalTime now,
                             const FormerRelations& former = {}, const Migrations& migrations = {});

}  // namespace mainstay::controller
