// SPDX-License-Identifier: Apache-2.0
// Collectives in orderings. A group's action is required if a member's is, and its "running" needs
// every member; a clone's or bundle's is required if an instance's is, and runnable if one is. As
// the first of an ordering start, stop, … mean their ends: running, stopped, … and, where instances
// are notified, the confirmation of that.
#include <algorithm>

#include "core/scheduler/act/notifications.h"
#include "core/scheduler/act/plan.h"

namespace mainstay::scheduler {
namespace {

using model::Variant;

/// What a member does when the group does this.
std::string_view task_of_member(const Plan& plan, int member, std::string_view name) {
  return plan.resource(member).variant == Variant::primitive ? begun_by(name) : name;
}

void set_membership(std::set<int>& set, int element, bool is_member) {
  if (is_member) {
    set.insert(element);
  } else {
    set.erase(element);
  }
}

/// Whether the actions of collectives must be done and can be follows from those of their members.
class Sum {
 public:
  Sum(const Plan& plan, Implications& implied) : plan_(plan), implied_(implied) {}

  Flags of(int index, int node) {
    const Action& action = plan_.table[index];
    const Variant variant =
        action.resource < 0 ? Variant::primitive : plan_.resource(action.resource).variant;
    return variant == Variant::primitive
               ? Flags{action.optional, action.runnable, action.migratable}
           : variant == Variant::group ? of_group(index, node)
                                       : of_instances(index, node);
  }

 private:
  std::optional<MemberIndex::Tally> tally_of(int index, std::string_view name, int node) const {
    return plan_.members ? plan_.members->tally(plan_.table[index].resource, name, node)
                         : std::nullopt;
  }

  /// of_group() without a search. No value if the order of the members matters.
  std::optional<Flags> of_tallied_group(int index, int node) {
    const Action& action = plan_.table[index];
    const std::string_view own = begun_by(action.task);
    const auto tally = tally_of(index, own, node);
    if (!tally) {
      return std::nullopt;
    }
    const bool is_incomplete = own != task::kStop && own != task::kDemote &&
                               at(tally->present) < plan_.resource(action.resource).children.size();
    const bool is_blocked = own != action.task && tally->runnable < tally->present;
    if (is_incomplete && is_blocked && action.runnable) {
      return std::nullopt;
    }
    Flags flags{.runnable = !is_incomplete && !is_blocked};
    require_with({.optional = tally->required == 0}, index, flags);
    if (is_blocked) {
      imply(index, &Action::runnable);
    }
    return flags;
  }

  Flags of_group(int index, int node) {
    if (const std::optional<Flags> tallied = of_tallied_group(index, node)) {
      return *tallied;
    }
    Flags flags;
    const std::string_view name = plan_.table[index].task;
    for (const int member : plan_.resource(plan_.table[index].resource).children) {
      const std::string_view own = task_of_member(plan_, member, name);
      const int action = plan_.table.find(member, own, node);
      if (action < 0) {
        if (own != task::kStop && own != task::kDemote) {
          flags.runnable = false;
        }
        continue;
      }
      const Flags theirs = of(action, node);
      require_with(theirs, index, flags);
      if (own != name && flags.runnable && !theirs.runnable) {
        flags.runnable = false;
        imply(index, &Action::runnable);
      }
    }
    return flags;
  }

  std::optional<Flags> of_instance(int instance, std::string_view name, int node) {
    const bool primitive = plan_.resource(instance).variant == Variant::primitive;
    const int action = plan_.table.find(instance, name, primitive ? node : -1);
    return action < 0 ? std::nullopt : std::optional(of(action, node));
  }

  /// Returns whether the instance has the action.
  bool add_instance(int instance, std::string_view name, int node, Flags& sum) {
    const std::optional<Flags> flags = of_instance(instance, name, node);
    if (flags) {
      sum.optional = sum.optional && flags->optional;
      sum.runnable = sum.runnable || flags->runnable;
    }
    return flags.has_value();
  }

  /// Examines only the groups that have changed since the last call.
  Flags sum_groups(MemberIndex::ClonedGroup& groups, std::string_view name) {
    auto& [seen, required, runnable] = groups.summaries[name];
    for (; seen < groups.changes.size(); ++seen) {
      const int instance = groups.changes[seen];
      if (const std::optional<Flags> flags = of_instance(instance, name, -1)) {
        set_membership(required, instance, !flags->optional);
        set_membership(runnable, instance, flags->runnable);
      }
    }
    return {.optional = required.empty(), .runnable = !runnable.empty()};
  }

  /// The groups without an action on the node all have the same flags, so one represents them.
  Flags sum_groups_on(int clone, const std::set<int>& on_node, std::string_view name, int node) {
    Flags sum{.runnable = false};
    for (const int instance : on_node) {
      add_instance(instance, name, node, sum);
    }
    for (const int instance : plan_.resource(clone).children) {
      if (!on_node.contains(instance) && add_instance(instance, name, node, sum)) {
        break;
      }
    }
    return sum;
  }

  Flags sum_instances(int index, int node) {
    const std::string_view name = original_task(plan_, index);
    const int whole = plan_.table[index].resource;
    // A bundle promotes, demotes and notifies what is in its containers, not the containers.
    const int inner = plan_.resource(whole).bundled;
    const bool rises_or_falls =
        name == task::kPromote || name == task::kDemote || plan_.table[index].is_notice;
    if (const auto tally = tally_of(index, name, node)) {
      return {.optional = tally->required == 0, .runnable = tally->runnable > 0};
    }
    if (auto* groups = plan_.members ? plan_.members->cloned_group(whole) : nullptr) {
      return node < 0 ? sum_groups(*groups, name)
                      : sum_groups_on(whole, groups->by_node[node], name, node);
    }
    Flags sum{.runnable = false};
    for (const int instance : inner >= 0 && rises_or_falls ? plan_.resource(inner).children
                                                           : instances_of(plan_, whole)) {
      add_instance(instance, name, node, sum);
    }
    return sum;
  }

  Flags of_instances(int index, int node) {
    const Flags flags = sum_instances(index, node);
    if (!flags.optional) {
      imply(index, &Action::optional);
    }
    if (!flags.runnable && node < 0) {
      imply(index, &Action::runnable);
    }
    return flags;
  }

  void require_with(const Flags& part, int whole, Flags& flags) {
    if (flags.optional && !part.optional) {
      flags.optional = false;
      imply(whole, &Action::optional);
    }
  }

  /// Nearly always it is known by now.
  void imply(int action, bool Action::*flag) {
    if (plan_.table[action].*flag) {
      implied_.push_back({action, flag});
    }
  }

  const Plan& plan_;
  Implications& implied_;
};

bool holds(const Plan& plan, int outer, int inner) {
  for (int up = plan.resource(inner).parent; up >= 0; up = plan.resource(up).parent) {
    if (up == outer) {
      return true;
    }
  }
  return false;
}

/// The pseudo-action that ends what a collective's action begins.
int end_of(const Plan& plan, int action) {
  const Action& it = plan.table[action];
  if (it.resource < 0 || plan.resource(it.resource).variant == Variant::primitive || it.is_notice ||
      it.interval > Duration(0)) {
    return action;
  }
  const std::string_view end = it.task == task::kStart     ? task::kRunning
                               : it.task == task::kStop    ? task::kStopped
                               : it.task == task::kPromote ? task::kPromoted
                               : it.task == task::kDemote  ? task::kDemoted
                                                           : it.task;
  const model::Resource& resource = plan.resource(it.resource);
  int found = -1;
  if (resource.notify && resource.variant >= Variant::clone) {
    // A bundle has no such confirmation (the clone inside has): what follows waits for its start.
    found = confirmed_after(plan, it.resource, end);
  } else {
    found = plan.table.find(it.resource, end);
  }
  return found < 0 ? action : found;
}

}  // namespace

Flags flags_of(const Plan& plan, int action, int node, Implications& implied) {
  return Sum(plan, implied).of(action, node);
}

Flags flags_for_ordering(const Plan& plan, int action, int node, Implications& implied) {
  Flags flags = flags_of(plan, action, -1, implied);
  const int resource = plan.table[action].resource;
  if (node < 0 || resource < 0 || plan.resource(resource).variant != Variant::clone) {
    return flags;
  }
  // Where it can run at all matters here, not whether it can on just this node.
  const bool runnable_anywhere = flags.runnable;
  flags = flags_of(plan, action, node, implied);
  flags.runnable = flags.runnable || runnable_anywhere;
  return flags;
}

int stand_in(const Plan& plan, int first, int then) {
  const int a = plan.table[first].resource;
  const int b = plan.table[then].resource;
  const bool unrelated = a >= 0 && b >= 0 && a != b && !holds(plan, a, b);
  return unrelated ? end_of(plan, first) : first;
}

}  // namespace mainstay::scheduler
