// SPDX-License-Identifier: Apache-2.0
// `mainstay plan`: what would happen to a cluster if something changed, without changing it.
#pragma once

#include <map>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/cib_edit/words.h"
#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"
#include "core/scheduler/place/placement.h"

namespace pugi {
class xml_node;
}

namespace mainstay::report {

/// What is assumed; empty fields assume nothing.
struct Assumptions {
  std::string standby{};    ///< a node goes to standby
  std::string node_down{};  ///< a node is lost
  std::string failure{};    ///< RESOURCE@NODE[=EXIT CODE]: a monitor fails
  std::string quorum{};     ///< "yes" or "no"
  std::string fenced{};     ///< an administrator requests the fencing of a node
  Words stopped{};          ///< the cluster is stopped on these nodes
  bool operator==(const Assumptions&) const = default;
};

/// Changes `cib` (a copy) as assumed. Errors name what does not exist, or what is no value.
Status assume(pugi::xml_node cib, const Assumptions& assumptions);

/// The decisions for that CIB with their reasons, as outline_text() prints them; `before` is the
/// cluster without what is assumed.
Result<std::string> plan_text(const model::ClusterState& before, pugi::xml_node cib, LocalTime now);
Result<std::string> plan_json(const model::ClusterState& before, pugi::xml_node cib, LocalTime now);

/// The same for the cluster with that change of its configuration.
Result<std::string> plan_of_change(const cib::Document& cib, const cib::Change& change,
                                   LocalTime now);
/// Which resources other than `meant` that change would stop, restart, demote or, with
/// `also_moved`, move.
Result<Words> others_disturbed(const cib::Document& cib, const cib::Change& change,
                               const Words& meant, LocalTime now, bool also_moved = true);

/// Which resources would be elsewhere if none held on to its node: the outermost ones, and where.
std::map<std::string, std::string> better_places(const cib::Document& cib,
                                                 model::ClusterState state);

/// The decisions and actions for programs: what schedule() made of `state` and left in `trace`;
/// every score if asked.
std::string graph_json(const model::ClusterState& before, const model::ClusterState& state,
                       const model::TransitionGraph& graph, const scheduler::PlacementTrace& trace,
                       bool with_scores);

}  // namespace mainstay::report
