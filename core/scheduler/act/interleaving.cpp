// SPDX-License-Identifier: Apache-2.0
// Clones and bundles that are ordered instance by instance: which instances belong together.
// Pacemaker Explained, "Clone Options" (interleave).
#include <algorithm>

#include "core/scheduler/act/plan.h"
#include "core/scheduler/read/lookup.h"

namespace mainstay::scheduler {
namespace {

using model::Role;
using model::Variant;

Role role_of(const Plan& plan, int index, bool now) {
  if (now) {
    return plan.current_role_of(index);
  }
  Role highest = plan.next_role(index);
  for (const int child : plan.resource(index).children) {
    highest = std::max(highest, role_of(plan, child, now));
  }
  return highest;
}

bool fits(const Plan& plan, int instance, Role role, bool now) {
  return (role == Role::unknown || role_of(plan, instance, now) == role) &&
         !any_blocked(plan.state, instance);
}

int instance_on(const Plan& plan, int collective, int node, Role role, bool now) {
  for (const int instance : plan.members->candidates(collective, node, now)) {
    if (plan.location(instance, now) == node && fits(plan, instance, role, now)) {
      return instance;
    }
  }
  return -1;
}

}  // namespace

/// A successor of a bundle needs the service inside, and stops before the container does. A
/// predecessor serves the container, unless roles change.
bool rules::is_about_inside(std::string_view task, bool as_first) {
  const bool stops = task == task::kStop || task == task::kStopped;
  const bool changes_role = task == task::kPromote || task == task::kPromoted ||
                            task == task::kDemote || task == task::kDemoted;
  return as_first ? !stops : changes_role;
}

bool can_interleave(const Plan& plan, const Action& first, const Action& then) {
  const int a = first.resource;
  const int b = then.resource;
  if (a < 0 || b < 0 || a == b || plan.resource(a).variant < Variant::clone ||
      plan.resource(b).variant < Variant::clone) {
    return false;
  }
  const bool falls = then.name == task::kStop || then.name == task::kDemote;
  return plan.resource(falls ? a : b).interleave;
}

int matching_instance(const Plan& plan, int resource, int collective, Role role, bool now) {
  const int node = plan.location(resource, now);
  if (node >= 0) {
    return instance_on(plan, collective, node, role, now);
  }
  if (!plan.members->has_candidates(collective, now)) {
    return -1;  // most often: nothing of it is, or will be, anywhere
  }
  return find_on_best_node(
      plan.state, plan.placement, plan.placement.weights[at(resource)],
      [&](int each) { return instance_on(plan, collective, each, role, now); });
}

}  // namespace mainstay::scheduler
