// SPDX-License-Identifier: Apache-2.0
// Where versions of Pacemaker order actions differently: the rules that hold, and a table of them,
// so that a comparison with another version may put its own in their place.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "core/model/constraints.h"

namespace mainstay::scheduler {

struct Action;
struct Plan;

namespace rules {

/// Puts an instance of an ordered clone in its place among all of them, by number.
void order_instance(Plan& plan, const std::vector<int>& instances, std::size_t place);
/// A running member stops before the preceding member of its group starts again.
void order_new_member(Plan& plan, int member, int previous);
/// The mandatory colocations whose dependents cannot be where `primary`, the outermost resource,
/// cannot; for a group also those with its members.
std::vector<const model::ColocationConstraint*> dependents_of(const Plan& plan, int primary);
/// Whether what a bundle does is, for one side of an interleaved ordering, about what runs in its
/// containers rather than about these.
bool is_about_inside(std::string_view task, bool as_first);
/// Whether a probe, if it cannot be done, keeps `top` from starting: what is probed, or its clone.
bool holds_back_start(const Plan& plan, const Action& probe, int top);
/// Whether a resource keeps running although it was not probed on a node that cannot be fenced.
/// Fence devices and connections do if that is a remote or guest node, where they never run.
bool outlasts_failed_fencing(const Plan& plan, int index, int target);

}  // namespace rules

struct ActionRules {
  decltype(&rules::order_instance) order_instance = rules::order_instance;
  decltype(&rules::order_new_member) order_new_member = rules::order_new_member;
  decltype(&rules::dependents_of) dependents_of = rules::dependents_of;
  decltype(&rules::is_about_inside) is_about_inside = rules::is_about_inside;
  decltype(&rules::holds_back_start) holds_back_start = rules::holds_back_start;
  decltype(&rules::outlasts_failed_fencing) outlasts_failed_fencing =
      rules::outlasts_failed_fencing;
  /// In no version of Pacemaker; see release_promoted_monitors().
  bool releases_promoted_monitors = false;
};

}  // namespace mainstay::scheduler
