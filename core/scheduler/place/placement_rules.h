// SPDX-License-Identifier: Apache-2.0
// Where versions of Pacemaker place resources differently: the rules that hold, and a table of
// them, so that a comparison with another version may put its own in their place.
#pragma once

#include <string>
#include <vector>

#include "core/scheduler/place/colocation.h"

namespace mainstay::scheduler::rules {

/// The links that matter when this resource is placed, with those that it takes over from the
/// resources around it.
Links links_with_others(const Assignment& work, int resource);
Links links_with_this(const Assignment& work, int resource);
/// Lets a primitive's colocations work on its scores.
void apply_colocations(Assignment& work, int resource);
/// The effect of a link, given both of its ends. `preview`: as if the primary were assigned.
LinkEffect effect_of(const Assignment& work, int dependent, int primary, const ColocationLink& link,
                     bool preview);
/// Applies a link by role to the promotion priority of its dependent. Returns the change.
int apply_to_priority(Assignment& work, int dependent, int primary, const ColocationLink& link);
/// A node's attribute as a colocation of a resource sees it: it may be that of a container's host.
const std::string& node_value(const Assignment& work, int node, const std::string& attribute,
                              int resource);
/// Adds to `nodes` (scores of `target`) what `source` and its dependents wish, times `factor`.
/// `link` is null for the own scores of `source`: `nodes` is then replaced.
void add_colocated_scores(Assignment& work, int source, int target, const ColocationLink* link,
                          float factor, PullMode mode, Weights& nodes);
/// Adds the preferences of the dependents of a promoted instance to the node scores of a clone.
void pull_promoted(Assignment& work, int clone);
/// Gives the members of a group their nodes; that of the first, or -1.
int assign_group(Assignment& work, int resource, int prefer, bool stop_if_fail);
/// Distributes instances: those that run stay if they can, then the others.
void assign_instances(Assignment& work, int collective, const std::vector<int>& instances,
                      int maximum, int per_node);

}  // namespace mainstay::scheduler::rules

namespace mainstay::scheduler {

struct PlacementRules {
  decltype(&rules::links_with_others) links_with_others = rules::links_with_others;
  decltype(&rules::links_with_this) links_with_this = rules::links_with_this;
  decltype(&rules::apply_colocations) apply_colocations = rules::apply_colocations;
  decltype(&rules::effect_of) effect_of = rules::effect_of;
  decltype(&rules::apply_to_priority) apply_to_priority = rules::apply_to_priority;
  decltype(&rules::node_value) node_value = rules::node_value;
  decltype(&rules::add_colocated_scores) add_colocated_scores = rules::add_colocated_scores;
  decltype(&rules::pull_promoted) pull_promoted = rules::pull_promoted;
  decltype(&rules::assign_group) assign_group = rules::assign_group;
  decltype(&rules::assign_instances) assign_instances = rules::assign_instances;
  /// Enables colocation_shortcuts.h, which is valid only for the default functions above.
  bool shortcuts = true;
};

}  // namespace mainstay::scheduler
