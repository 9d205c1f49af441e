// SPDX-License-Identifier: Apache-2.0
// `mainstay explain`: why a resource is where it is, each score with what it came from.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/model/attribute.h"
#include "core/model/cluster_state.h"
#include "core/model/cluster_status.h"
#include "core/report/plan/cause_chain.h"
#include "core/scheduler/place/placement.h"

namespace mainstay::report {

/// What one node means for a resource.
struct NodeVerdict {
  std::string node;
  int score = 0;
  bool allowed = true;               ///< false: no constraint names it in an opt-in cluster
  std::string condition;             ///< why the node cannot run anything now; empty: it can
  std::vector<std::string> reasons;  ///< full sentences
};

/// One primitive (an instance, a member).
struct Explanation {
  std::string resource;
  std::string now;       ///< where it runs, empty: nowhere
  std::string then;      ///< where it will, empty: nowhere
  std::string role_now;  ///< of a promotable clone's instances that have a node; else empty
  std::string role_then;
  std::string promotion_score;
  std::string decision;                    ///< a full sentence
  std::vector<NodeVerdict> nodes;          ///< the best first
  std::vector<std::string> failures = {};  ///< its failed actions with their error output, as lines
  std::string tie_break = {};              ///< empty if the scores alone decided the node
  std::vector<CauseLink> causes = {};      ///< from this resource to the root cause
  std::vector<std::string> waits = {};     ///< the actions and conditions that delay it
  std::vector<std::string> healing = {};   ///< its flapping, and the next steps of self-healing
};

/// Every primitive of the resource with this id. Errors: there is no such resource. Pure.
/// `cluster` is null for a CIB file.
Result<std::vector<Explanation>> explain(const model::ClusterState& state, const std::string& id,
                                         const model::PrivateAttributes& reports = {},
                                         const model::ClusterStatus* cluster = nullptr);

std::string explanation_text(const std::vector<Explanation>& explanations);
std::string explanation_json(const std::vector<Explanation>& explanations);

}  // namespace mainstay::report
