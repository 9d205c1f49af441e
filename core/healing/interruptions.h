// SPDX-License-Identifier: Apache-2.0
// Whether a transition that self-healing would cause interrupts something that works.
#pragma once

#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "core/healing/sites.h"
#include "core/model/transition_graph.h"

namespace mainstay::healing {

class Interruptions {
 public:
  /// `graph` is the transition for `state`, and `sites` are its sites.
  Interruptions(const model::ClusterState& state, const model::TransitionGraph& graph,
                const std::vector<Site>& sites);

  /// The first healthy resource that `other` stops, demotes or migrates, or the first node that it
  /// fences, unless the cluster does so anyway. Empty if there is none.
  ///
  /// Fence devices may move. So may the addresses and the storage of a service that is down,
  /// because they serve nothing without it.
  std::string first_in(const model::TransitionGraph& other) const;

 private:
  using Action = std::tuple<std::string, std::string, std::string>;  ///< task, resource, node

  std::set<Action> planned_;
  std::set<std::pair<std::string, std::string>> expendable_;  ///< resources and their nodes
};

}  // namespace mainstay::healing
