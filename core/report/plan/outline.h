// SPDX-License-Identifier: Apache-2.0
// A plan as people read it: a summary, then the decisions by impact, with a group as one step.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/json.h"
#include "core/base/words.h"
#include "core/report/plan/decision_text.h"

namespace mainstay::report {

/// The effect of a decision on clients, the most serious first.
enum class Impact : std::uint8_t {
  outage,        ///< a node goes down, or a resource stops and does not start again
  interruption,  ///< a resource stops and starts again, on the same or another node
  redundancy,    ///< the last spare instance of a clone stops, or a fence device
  none,          ///< such as a start, a live migration, or the stop of one of many instances
};

struct PlanStep {
  Impact impact = Impact::none;
  model::Decision decision;  ///< of the first subject; the others have the same verb and nodes
  Strings subjects;          ///< one node, one resource, or members of one group
  std::string group = {};    ///< set if the subjects are all members of this group
  std::string text = {};     ///< the decision and its reason
};

struct PlanOutline {
  /// "1 resource to stop, 3 groups to move." or "Nothing would happen."
  std::string summary;
  std::vector<PlanStep> steps;  ///< by impact; nodes precede resources
};

/// `graph` and `words` are those of `state`. Pure; the time is linear in the decisions.
PlanOutline outline_of(const model::ClusterState& state, const model::TransitionGraph& graph,
                       const DecisionText& words);

/// The summary, the steps under a heading for each impact, and a line for each warning.
std::string outline_text(const PlanOutline& outline, const Strings& warnings);

/// Adds the keys "summary" and "steps" to an object.
void add_outline(OrderedJson& json, const PlanOutline& outline);

}  // namespace mainstay::report
