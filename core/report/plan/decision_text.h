// SPDX-License-Identifier: Apache-2.0
// The scheduler's decisions as full sentences that say why.
#pragma once

#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"
#include "core/scheduler/place/placement.h"

namespace mainstay::report {

/// Knows why the decisions for one state were taken. Where the transition names what requires one
/// ("due to …", Pacemaker's words), that is the reason; else it is found in the scores, in the
/// node's condition or in what failed. Pure.
class DecisionText {
 public:
  /// `before` is the cluster as it is, `state` the one that was decided for: the same, unless
  /// something is assumed; `trace` is what schedule() left of that. All must outlive this.
  DecisionText(const model::ClusterState& before, const model::ClusterState& state,
               const scheduler::PlacementTrace& trace);

  /// "VIP would be moved (node1 -> node2), because node1 is in standby."
  std::string sentence(const model::Decision& decision) const;
  /// The same with another subject, such as "Group web".
  std::string sentence(const model::Decision& decision, const std::string& subject) const;
  /// "because node1 is in standby"; empty if no reason is known.
  std::string reason(const model::Decision& decision) const;

  /// The index of the decision's resource in the state; -1 for a node.
  int resource_of(const model::Decision& decision) const;
  /// Whether the decision's resource is active in `before`.
  bool was_active(const model::Decision& decision) const;

 private:
  using ResourceIndex = std::unordered_map<std::string_view, int>;

  std::string why(const model::Decision& decision) const;
  std::string why_started(const std::string& id) const;
  std::string why_moved(int resource) const;
  std::string why_stopped(int resource) const;
  std::string why_recovered(int resource) const;
  std::string why_role(int resource) const;
  /// What counts most against the node; empty: nothing does.
  std::string worst_reason(int resource, int node) const;

  const model::ClusterState& before_;
  const model::ClusterState& state_;
  const scheduler::Placement& placement_;
  // A plan may have a decision for each of 10,000 resources, so no lookup may scan them all.
  ResourceIndex ids_before_;
  ResourceIndex ids_;
  std::vector<std::vector<const scheduler::ScoreReason*>> scores_;  ///< by resource
  std::vector<const model::FailedOperation*> first_failure_;        ///< by resource
};

}  // namespace mainstay::report
