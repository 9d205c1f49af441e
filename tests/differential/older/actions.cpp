// SPDX-License-Identifier: Apache-2.0
// What Pacemaker 2.1.5 orders otherwise.
#include <algorithm>

#include "core/scheduler/act/plan.h"
#include "tests/differential/older/rules.h"

namespace mainstay::older {
namespace {

using namespace scheduler;

/// An instance of an ordered clone is ordered only with the next one, and with the next one
/// that must start (stop), not with all that come after it.
void order_instance(Plan& plan, const std::vector<int>& instances, std::size_t place) {
  // A group has its own start and stop, whatever its members do.
  const auto is_group = [&](int index) { return !plan.resource(index).children.empty(); };
  const auto is_kept = [&](int index) {
    const model::Resource& it = plan.resource(index);
    return !plan.managed(index) ||
           (plan.home(index) >= 0 && plan.runs_on(index, plan.home(index)) &&
            !(it.failed && it.stop_if_failed));
  };
  const auto starts = [&](int index) {
    return is_group(index) || (plan.home(index) >= 0 && !is_kept(index));
  };
  const auto stops = [&](int index) {
    return is_group(index) || (plan.is_active(index) && !is_kept(index));
  };
  const int instance = instances[place];
  if (place + 1 < instances.size()) {
    plan.order(instance, task::kStart, instances[place + 1], task::kStart, kOrdered);
    plan.order(instances[place + 1], task::kStop, instance, task::kStop, kOrdered);
  }
  const auto rest = instances.begin() + static_cast<std::ptrdiff_t>(place) + 1;
  const auto next_start = std::find_if(rest, instances.end(), starts);
  const auto next_stop = std::find_if(rest, instances.end(), stops);
  if (starts(instance) && next_start != instances.end()) {
    plan.order(instance, task::kStart, *next_start, task::kStart, kOrdered);
  }
  if (stops(instance) && next_stop != instances.end()) {
    plan.order(*next_stop, task::kStop, instance, task::kStop, kOrdered);
  }
}

/// A new member of a group starts ahead of members that run, without their being restarted.
void order_new_member(Plan& /*plan*/, int /*member*/, int /*previous*/) {}

/// What must be with a group is not held back where the group cannot start, for the group has no
/// colocations any more: it handed them to its members.
std::vector<const model::ColocationConstraint*> dependents_of(const Plan& plan, int primary) {
  std::vector<const model::ColocationConstraint*> found;
  for (const model::ColocationConstraint& each : plan.state.colocations) {
    if (each.primary == primary && each.score >= model::kInfinity && each.dependent >= 0 &&
        plan.resource(primary).variant != model::Variant::group) {
      found.push_back(&each);
    }
  }
  return found;
}

/// What comes after a bundle waits for the start of the container, and after its stop for
/// that of what runs in it.
bool is_about_inside(std::string_view task, bool as_first) {
  const bool stops = task == task::kStop || task == task::kStopped;
  const bool changes_role = task == task::kPromote || task == task::kPromoted ||
                            task == task::kDemote || task == task::kDemoted;
  return as_first ? stops : changes_role;
}

/// An instance that cannot be probed and is not active holds back the starts of its whole
/// clone, so that active instances stop as well.
bool holds_back_start(const Plan& plan, const Action& probe, int /*top*/) {
  return !probe.runnable && !plan.is_active(probe.resource);
}

}  // namespace

const ActionRules kActions{
    .order_instance = order_instance,
    .order_new_member = order_new_member,
    .dependents_of = dependents_of,
    .is_about_inside = is_about_inside,
    .holds_back_start = holds_back_start,
    .outlasts_failed_fencing = [](const Plan&, int, int) { return false; },
};

}  // namespace mainstay::older
