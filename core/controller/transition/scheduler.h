// SPDX-License-Identifier: Apache-2.0
// The scheduler, as the DC calls it.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/model/transition_graph.h"

namespace mainstay::model {
struct ClusterState;
}
namespace mainstay::scheduler {
struct PlacementTrace;
}

namespace mainstay::controller {

/// CIB and time to graph. The default is the real scheduler; tests may give their own.
using Scheduler = std::function<Result<model::TransitionGraph>(const cib::Document&, LocalTime)>;

/// Why resources are stopped or moved, as text. The key for a decision is its subject. The key for
/// an action is "RESOURCE NODE", because actions do not number the instances of an anonymous clone.
using Reasons = std::map<std::string, std::string>;
using Explainer = Reasons (*)(const model::ClusterState&, const scheduler::PlacementTrace&,
                              const model::TransitionGraph&);

/// core/scheduler. With `explain`, each run replaces `*reasons`, which must outlive the result.
Scheduler real_scheduler(Explainer explain = nullptr, Reasons* reasons = nullptr);

}  // namespace mainstay::controller
