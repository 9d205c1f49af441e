// SPDX-License-Identifier: Apache-2.0
// What Pacemaker 2.1.5 places otherwise.
#include <algorithm>

#include "core/scheduler/place/assignment.h"
#include "core/scheduler/place/colocation_order.h"
#include "tests/differential/older/rules.h"

namespace mainstay::older {
namespace {

using namespace scheduler;
using model::kInfinity;
using model::Resource;
using model::Role;

/// Instances are compared before they are given anything: then those of the clone count.
int holder(const Assignment& work, int resource) {
  const int parent = work.resource(resource).parent;
  const bool instance = parent >= 0 && work.resource(parent).variant >= model::Variant::clone;
  const bool given = work.of(resource).assigning || work.of(resource).assigned;
  return instance && !given ? parent : resource;
}

/// A resource is concerned by the colocations that name it, and by those that were handed to
/// it: assign_group() and assign_instances() hand over what a group and a clone have.
Links links_with_others(const Assignment& work, int resource) {
  return work.colocations.with_others[static_cast<std::size_t>(holder(work, resource))];
}

Links links_with_this(const Assignment& work, int resource) {
  return work.colocations.with_this[static_cast<std::size_t>(holder(work, resource))];
}

/// All that a primitive is colocated with goes first, then all its dependents pull it.
void apply_colocations(Assignment& work, int resource) {
  for (const int index : links_with_others(work, resource)) {
    const ColocationLink link = work.colocations[index];
    follow(work, link, resource);
  }
  for (const int index : links_with_this(work, resource)) {
    const ColocationLink link = work.colocations[index];
    pull(work, link, resource);
  }
}

/// A colocation knows every node by its own value, also a container of a bundle.
const std::string& node_value(const Assignment& work, int node, const std::string& attribute,
                              int /*resource*/) {
  return own_value(work, node, attribute);
}

bool leaves_out(const Assignment& work, int resource, Role role, bool apart) {
  return role != Role::unknown && (role == work.next_role(resource)) == apart;
}

/// What is kept apart by role is so where the role is another one, and not where it is that
/// role. Nothing is promoted or not for what is nowhere; a mandatory colocation with what is
/// elsewhere forbids the promotion whatever the role there. A bundle's container has no role of
/// what is in it. Whether something is promoted does not matter for who stays unpromoted.
LinkEffect effect_of(const Assignment& work, int dependent, int primary, const ColocationLink& link,
                     bool preview) {
  if (!preview && !work.of(primary).assigned) {
    return LinkEffect::nothing;
  }
  if (work.of(dependent).assigned && work.resource(link.primary).promotable &&
      link.primary_role != Role::unknown && link.dependent_role != Role::promoted) {
    return LinkEffect::nothing;
  }
  const int around = work.resource(dependent).parent;
  if (link.dependent_role >= Role::unpromoted && around >= 0 && work.resource(around).promotable &&
      work.of(dependent).assigned) {
    return LinkEffect::role;
  }
  const bool late = !preview && work.of(dependent).assigned;
  const bool apart = link.score < 0;
  return late || leaves_out(work, dependent, link.dependent_role, apart) ||
                 leaves_out(work, primary, link.primary_role, apart)
             ? LinkEffect::nothing
             : LinkEffect::location;
}

int apply_to_priority(Assignment& work, int dependent, int primary, const ColocationLink& link) {
  const int there = work.assigned_node(primary);
  const int here = work.assigned_node(dependent);
  if (here < 0 || there < 0) {
    return 0;
  }
  int change = link.dependent_role == Role::unpromoted ? -link.score : link.score;
  if (!same_value(node_value(work, here, link.node_attribute, dependent),
                  node_value(work, there, link.node_attribute, primary))) {
    change = link.score >= kInfinity && link.dependent_role == Role::promoted ? -kInfinity : 0;
  } else if (link.primary_role != Role::unknown && link.primary_role != work.next_role(primary)) {
    return 0;
  }
  int& priority = work.priority[at(dependent)];
  priority = model::add_scores(change, priority);
  return change;
}

/// Marks a positive score that a pull would have made negative: it ends as 1.
constexpr int kSpoiled = -100 * kInfinity;

int best_score(const Assignment& work, int source, const std::string& attribute, int node) {
  const Weights& wishes = work.weights(source);
  const std::string& value = node_value(work, node, attribute, source);
  int best = -kInfinity;
  for (int each = 0; each < work.node_count(); ++each) {
    if (wishes[each].allowed && work.is_available(each) &&
        same_value(value, node_value(work, each, attribute, source))) {
      best = std::max(best, wishes[each].score);
    }
  }
  return best;
}

int weighted(float factor, int score) {
  const float exact = factor * static_cast<float>(score);
  const int rounded = static_cast<int>(exact < 0 ? exact - 0.5F : exact + 0.5F);
  if (rounded == 0 && score != 0) {
    return factor > 0 ? 1 : (factor < 0 ? -1 : 0);
  }
  return rounded;
}

void add_matching(const Assignment& work, int source, const std::string& attribute, float factor,
                  bool nonnegative, Weights& nodes) {
  for (int node = 0; node < work.node_count(); ++node) {
    const int score = nodes[node].score;
    if (!nodes[node].allowed) {
      continue;
    }
    const int best = best_score(work, source, attribute, node);
    if ((factor < 0 && best < 0) || score == kSpoiled) {
      continue;
    }
    const int sum = model::add_scores(weighted(factor, best), score);
    if (nonnegative && sum < 0 && score >= 0) {
      nodes.set(node, {score > 0 ? kSpoiled : 0, true});
    } else {
      nodes.set(node, {sum, true});
    }
  }
}

Links further_links(const Colocations& all, int source, int last, PullMode mode) {
  return mode.follow_primaries ? all.with_others[at(source)] : all.with_this[at(last)];
}

void add_further(Assignment& work, const Links& further, int target, float factor, PullMode mode,
                 Weights& nodes) {
  mode.roll_back = true;
  for (const int index : further) {
    const ColocationLink& next = work.colocations[index];
    if (mode.follow_primaries || has_influence(work, next)) {
      const int other = mode.follow_primaries ? next.primary : next.dependent;
      const float full = static_cast<float>(next.score) / static_cast<float>(kInfinity);
      work.rules.add_colocated_scores(work, other, target, &next, factor < 0 ? -full : full, mode,
                                      nodes);
    }
  }
}

/// A dependent never attracts its primary to nodes that it cannot have itself; the scores of
/// further dependents count in full, whatever the links before them weigh; a group pulls through
/// its first member and, once more, through what is with its last.
void add_colocated_scores(Assignment& work, int source, int target, const ColocationLink* link,
                          float factor, PullMode mode, Weights& nodes) {
  if (work.of(source).merging) {
    return;
  }
  const Resource& r = work.resource(source);
  const bool group = r.variant == model::Variant::group && !r.children.empty();
  work.of(source).merging = true;
  Weights merged = nodes;
  if (group && link == nullptr) {
    add_colocated_scores(work, r.children.back(), target, link, factor, mode, merged);
  } else if (group) {
    add_colocated_scores(work, r.children.front(), target, link, factor, mode, merged);
  } else if (link == nullptr) {
    merged = work.weights(source);
  } else {
    add_matching(work, source, link->node_attribute, factor, mode.nonnegative, merged);
  }
  if (!any_node_usable(work, merged) && mode.roll_back) {
    work.of(source).merging = false;
    return;
  }
  if (any_node_usable(work, merged)) {
    const int last = group ? r.children.back() : source;
    add_further(work, further_links(work.colocations, source, last, mode), target, factor, mode,
                merged);
  }
  if (mode.nonnegative) {
    merged.update(
        [](Weight& weight) { weight.score = weight.score == kSpoiled ? 1 : weight.score; });
  }
  nodes = std::move(merged);
  work.of(source).merging = false;
}

/// What a promoted instance wants to be with pulls as well, beside changing the priority of
/// each instance; even where that has no place yet.
void pull_promoted(Assignment& work, int clone) {
  for (const int index : links_with_others(work, clone)) {
    const ColocationLink& link = work.colocations[index];
    if (link.dependent_role == Role::promoted) {
      PullMode mode;
      mode.roll_back = link.score < kInfinity;
      const float factor = static_cast<float>(link.score) / static_cast<float>(kInfinity);
      add_colocated_scores(work, link.primary, clone, &link, factor, mode,
                           work.change_weights(clone));
    }
  }
  rules::pull_promoted(work, clone);
}

void take_over(const Assignment& work, int ColocationLink::*end, Links& own, const Links& all) {
  const auto priority_of = [&](int index) { return work.priority[at(index)]; };
  for (const int link : all) {
    insert_sorted(work.state, work.colocations.links, end, priority_of, own, link);
  }
}

void hand_over(Assignment& work, int resource) {
  const model::Resource& group = work.resource(resource);
  auto& with_others = work.colocations.with_others;
  auto& with_this = work.colocations.with_this;
  Links& others = with_others[static_cast<std::size_t>(resource)];
  Links& dependents = with_this[static_cast<std::size_t>(resource)];
  Links& first = with_others[static_cast<std::size_t>(group.children.front())];
  Links& last = with_this[static_cast<std::size_t>(group.children.back())];
  take_over(work, &ColocationLink::primary, first, others);
  bool any_unmanaged = false;
  for (const int member : group.children) {
    Links& own = with_others[static_cast<std::size_t>(member)];
    for (const int link : others) {
      if (any_unmanaged && work.colocations[link].score >= model::kInfinity) {
        own.insert(own.begin(), link);
      }
    }
    any_unmanaged = any_unmanaged || !work.managed(member);
  }
  take_over(work, &ColocationLink::dependent, last, dependents);
  others.clear();
  dependents.clear();
}

/// A group hands its colocations to its members when it is placed, and has none from then on:
/// those with others to its first member, those with it to its last. It does so one by one, which
/// turns round those with the same resource.
int assign_group(Assignment& work, int resource, int prefer, bool stop_if_fail) {
  const Progress& progress = work.of(resource);
  if (!progress.assigned && !progress.assigning && !work.resource(resource).children.empty()) {
    hand_over(work, resource);
  }
  return rules::assign_group(work, resource, prefer, stop_if_fail);
}

class Distribution {
 public:
  Distribution(Assignment& work, int collective, int maximum, int per_node)
      : work_(work),
        collective_(collective),
        counts_(work.instances[at(collective)]),
        maximum_(maximum),
        per_node_(per_node) {
    counts_ = {work.node_count(), 0};
    int available = 0;
    for (int node = 0; node < work.node_count(); ++node) {
      available += allows(node) && work.is_available(node) ? 1 : 0;
    }
    optimum_ = available > 0 ? std::max(1, maximum / available) : 1;
    all_colocations_ = maximum < available;
  }

  void run(const std::vector<int>& instances) {
    for (const int instance : instances) {
      if (assigned_ < maximum_ && can_stay(instance) &&
          place(instance, current_node(work_, instance)) >= 0) {
        ++assigned_;
      }
    }
    for (const int instance : instances) {
      if (work_.of(instance).assigned) {
        continue;
      }
      if (assigned_ >= maximum_) {
        add_score(work_, instance, -1, -kInfinity, model::ScoreCause::limit,
                  work_.resource(collective_).id);
      } else if (place(instance, -1) >= 0) {
        ++assigned_;
      }
    }
  }

 private:
  bool allows(int node) const { return work_.weights(collective_)[node].allowed; }

  bool can_stay(int instance) const {
    const int node = current_node(work_, instance);
    return node >= 0 && !work_.of(instance).assigned && !work_.resource(instance).failed &&
           work_.is_available(node) && work_.late_score(node) >= 0 &&
           !(allows(node) && counts_[node] >= optimum_);
  }

  void insert(int ColocationLink::*end, Links& list, int link) const {
    const auto priority_of = [&](int resource) { return work_.priority[at(resource)]; };
    insert_sorted(work_.state, work_.colocations.links, end, priority_of, list, link);
  }

  void take_over_colocations(int instance) {
    Colocations& all = work_.colocations;
    for (const int link : all.with_others[at(collective_)]) {
      const int score = all[link].score;
      if (all_colocations_ || score < 0 || score >= kInfinity) {
        insert(&ColocationLink::primary, all.with_others[at(instance)], link);
      }
    }
    for (const int link : all.with_this[at(collective_)]) {
      if ((all_colocations_ || all[link].score < 0) && has_influence(work_, all[link], instance)) {
        insert(&ColocationLink::dependent, all.with_this[at(instance)], link);
      }
    }
  }

  void ban(int instance, int node) {
    if (work_.weights(instance)[node].allowed) {
      work_.set_score(instance, node, -kInfinity);
    }
    for (const int child : work_.children(instance)) {
      ban(child, node);
    }
  }

  void ban_full_nodes(int instance) {
    for (int node = 0; node < work_.node_count(); ++node) {
      if (work_.resource(instance).removed || !work_.is_available(node) || !allows(node) ||
          work_.weights(collective_)[node].score < 0 || counts_[node] >= per_node_) {
        ban(instance, node);
      }
    }
  }

  int place(int instance, int prefer) {
    if (work_.of(instance).assigned || work_.of(instance).assigning) {
      return -1;
    }
    take_over_colocations(instance);
    if (prefer >= 0 &&
        (!work_.weights(instance)[prefer].allowed || work_.weights(instance)[prefer].score < 0)) {
      return -1;
    }
    ban_full_nodes(instance);
    const Weights before = work_.weights(instance);
    const int chosen = assign(work_, instance, prefer, true);
    if (chosen >= 0 && prefer >= 0 && chosen != prefer) {
      work_.change_weights(instance) = before;
      if (work_.children(instance).empty()) {
        unassign(work_, instance);
      }
      return -1;
    }
    if (chosen >= 0 && allows(chosen)) {
      counts_.set(chosen, counts_[chosen] + 1);
    }
    return chosen;
  }

  Assignment& work_;
  const int collective_;
  model::NodeMap<int>& counts_;
  const int maximum_;
  const int per_node_;
  int optimum_ = 1;
  bool all_colocations_ = false;
  int assigned_ = 0;
};

/// An instance that would rather be elsewhere than where it runs is put off until the others
/// have their places, and no place is kept for it. If every node gets an instance, only mandatory
/// colocations and repulsions count. What is put off takes over its clone's colocations twice; a
/// group that is put off keeps the place that it was tried on, and nobody counts it there.
void assign_instances(Assignment& work, int collective, const std::vector<int>& instances,
                      int maximum, int per_node) {
  Distribution(work, collective, maximum, per_node).run(instances);
}

}  // namespace

const PlacementRules kPlacement{
    .links_with_others = links_with_others,
    .links_with_this = links_with_this,
    .apply_colocations = apply_colocations,
    .effect_of = effect_of,
    .apply_to_priority = apply_to_priority,
    .node_value = node_value,
    .add_colocated_scores = add_colocated_scores,
    .pull_promoted = pull_promoted,
    .assign_group = assign_group,
    .assign_instances = assign_instances,
    .shortcuts = false,
};

}  // namespace mainstay::older
