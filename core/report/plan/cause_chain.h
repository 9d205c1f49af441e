// SPDX-License-Identifier: Apache-2.0
// Follows constraints from a resource to the root cause of its placement.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "core/base/words.h"
#include "core/model/attribute.h"
#include "core/model/transition_graph.h"
#include "core/scheduler/place/placement.h"

namespace mainstay::report {

struct CauseLink {
  int index = -1;  ///< in ClusterState::resources
  std::string resource;
  std::string text;       ///< one or more sentences
  Strings failures = {};  ///< the failed actions that keep it from running, with error output
};

class CauseChains {
 public:
  /// `graph` and `trace` are the scheduler's results for `state`. All arguments must outlive this.
  CauseChains(const model::ClusterState& state, const model::TransitionGraph& graph,
              const scheduler::PlacementTrace& trace, const model::PrivateAttributes& reports);

  /// Begins with the resource, or with its decisive member, and ends with the root cause. If
  /// several other resources are a cause, the chain follows one of them, preferably one that cannot
  /// run.
  /// The middle of a long chain is omitted, with a note in the link before it.
  std::vector<CauseLink> of(int resource) const;

 private:
  struct Step {
    std::string text;
    int next = -1;  ///< the resource that is the cause; -1 at the root
  };
  struct Exclusions {
    std::string text;  ///< "node1 is in standby; node2 is banned by location constraint l"
    int next = -1;
    int eligible = 0;
  };

  std::vector<int> path_from(int resource) const;
  bool will_run(int resource) const;
  int decisive_part(int resource) const;
  const scheduler::ScoreReason* ban_of(int resource, int node) const;
  Exclusions exclusions(int resource) const;
  Step step_of(int resource) const;
  Step why_down(int resource) const;
  Step why_there(int resource) const;
  Step roles_of(int clone) const;

  const model::ClusterState& state_;
  const scheduler::PlacementTrace& trace_;
  const model::PrivateAttributes& reports_;
  std::unordered_map<std::string_view, int> ids_;
  // These are indexed by resource.
  std::vector<std::vector<const scheduler::ScoreReason*>> scores_;
  std::vector<std::vector<const model::FailedOperation*>> failures_;
  std::vector<const model::Decision*> obstacles_;
  mutable std::vector<std::optional<Step>> steps_;  ///< a cache, because chains overlap
};

}  // namespace mainstay::report
