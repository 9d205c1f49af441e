// SPDX-License-Identifier: Apache-2.0
// `mainstay plan`: what would happen to a cluster if something changed, without changing it.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"
#include "core/scheduler/place/placement.h"

namespace pugi {
class xml_node;
}

namespace mainstay::report {

/// The decisions for that CIB with their reasons, as outline_text() prints them; `before` is the
/// cluster without what is assumed.
Result<std::string> plan_text(const model::ClusterState& before, pugi::xml_node cib, LocalTime now);
Result<std::string> plan_json(const model::ClusterState& before, pugi::xml_node cib, LocalTime now);

/// The same for the cluster with that change of its configuration.
Result<std::string> plan_of_change(const cib::Document& cib, const cib::Change& change,
                                   LocalTime now);

/// The decisions and actions for programs: what schedule() made of `state` and left in `trace`;
/// every score if asked.
std::string graph_json(const model::ClusterState& before, const model::ClusterState& state,
                       const model::TransitionGraph& graph, const scheduler::PlacementTrace& trace,
                       bool with_scores);

}  // namespace mainstay::report
