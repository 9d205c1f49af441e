// SPDX-License-Identifier: Apache-2.0
// What an assigned primary does to its dependents: to their node scores or, where a link is about
// the role of an instance that has its node already, to its promotion priority. Pacemaker
// Explained, "Colocation".
#include <algorithm>
#include <map>

#include "core/scheduler/place/assignment.h"

namespace mainstay::scheduler {
namespace {

using model::kInfinity;
using model::Resource;
using model::Role;
using model::Variant;

bool is_promotable_instance(const Assignment& work, int resource) {
  for (int around = work.resource(resource).parent; around >= 0;
       around = work.resource(around).parent) {
    if (work.resource(around).promotable && work.resource(around).variant == Variant::clone) {
      return true;
    }
  }
  return false;
}

/// A bundle's role is that of the resource in it.
int role_carrier(const Assignment& work, int resource) {
  const Resource& r = work.resource(resource);
  return r.is_bundle_container && r.contained >= 0 ? r.contained : resource;
}

void add_on_nodes(Weights& weights, const model::NodeSet& nodes, int score) {
  weights.update(nodes,
                 [score](Weight& weight, bool is_member) { weight.add(is_member ? score : 0); });
}

void apply_to_scores(Assignment& work, int dependent, int primary, const ColocationLink& link) {
  const int where = work.assigned_node(primary);
  if (where < 0 && link.score < 0) {
    return;  // kept apart from something that is nowhere
  }
  Weights changed = work.weights(dependent);
  if (where < 0) {
    changed.update([&](Weight& weight) { weight.add(-link.score); });
  } else if (link.score >= kInfinity) {
    // Unlike a function reference, a lambda is inlined in this frequent call.
    changed.update(matching_nodes(work, link, dependent, primary, where),
                   [](Weight& weight, bool matches) { ban_unless(weight, matches); });
  } else {
    add_on_nodes(changed, matching_nodes(work, link, dependent, primary, where), link.score);
  }
  if (link.mandatory() || any_node_usable(work, changed)) {
    work.change_weights(dependent) = std::move(changed);
  }
}

/// Node -> what it adds to the dependent's score.
using NodesOfPrimary = std::map<int, int>;

void intersect_nodes(Assignment& work, int dependent, const NodesOfPrimary& nodes) {
  model::NodeMap<int> scores(work.node_count(), -kInfinity);
  for (const auto& [node, score] : nodes) {
    scores.set(node, score);
  }
  work.change_weights(dependent).update(scores,
                                        [](Weight& weight, int score) { weight.add(score); });
}

int apply_to_promoted(Assignment& work, int dependent, int clone, const ColocationLink& link) {
  if (work.of(dependent).assigned) {
    const int partner = compatible_instance(work, dependent, clone, link.primary_role);
    int change = partner >= 0 ? link.score : 0;
    if (partner < 0 && link.score >= kInfinity) {
      change = -kInfinity;
    }
    int& priority = work.priority[at(dependent)];
    priority = model::add_scores(change, priority);
    return change;
  }
  NodesOfPrimary nodes;
  for (const int instance : work.children(clone)) {
    const int where = location_of(work, instance, false);
    if (where < 0 || role_of(work, instance, false) != link.primary_role) {
      continue;
    }
    nodes[where] = chosen_score(work, instance);
    if (link.score >= kInfinity) {
      continue;
    }
    add_on_nodes(work.change_weights(dependent),
                 matching_nodes(work, link, dependent, clone, where), link.score);
  }
  // Not for promoted with promoted: else the dependent's other instances could not start.
  if (link.score >= kInfinity &&
      (link.dependent_role != Role::promoted || link.primary_role != Role::promoted)) {
    intersect_nodes(work, dependent, nodes);
  }
  return 0;
}

int per_node(const Assignment& work, int collective) {
  return work.resource(collective).clone_node_max;
}

bool is_collective(const Resource& resource) {
  return resource.variant == Variant::clone || resource.variant == Variant::bundle;
}

bool interleaves(const Assignment& work, const ColocationLink& link) {
  return is_collective(work.resource(link.dependent)) &&
         is_collective(work.resource(link.primary)) && work.resource(link.dependent).interleave &&
         per_node(work, link.dependent) == per_node(work, link.primary);
}

/// An instance is promoted only beside an instance of the clone. Pacemaker 3.0 only changes the
/// node scores here, which no longer count once the instance has its node.
int require_for_promotion(Assignment& work, int dependent, int clone, const ColocationLink& link) {
  const int here = work.assigned_node(dependent);
  const auto is_beside = [&](const auto& placed) {
    return matching_nodes(work, link, dependent, placed.second, placed.first)[here];
  };
  if (here < 0 || std::ranges::any_of(placed_instances(work, clone).by_node, is_beside)) {
    return 0;
  }
  work.priority[at(dependent)] = -kInfinity;
  return -kInfinity;
}

int apply_with_clone(Assignment& work, int dependent, int clone, const ColocationLink& link) {
  if (!work.of(clone).assigned) {
    return 0;
  }
  if (work.resource(clone).promotable && link.primary_role != Role::unknown &&
      (!work.of(dependent).assigned || link.dependent_role == Role::promoted)) {
    return apply_to_promoted(work, dependent, clone, link);
  }
  if (interleaves(work, link)) {
    const int partner = compatible_instance(work, dependent, clone, Role::unknown);
    if (partner >= 0) {
      return apply_link(work, dependent, partner, link, true);
    }
    if (link.score >= kInfinity) {
      assign_to(work, dependent, -1, true, true);
    }
    return 0;
  }
  if (link.score >= kInfinity) {
    work.change_weights(dependent).update(placed_instances(work, clone).nodes, ban_unless);
    const bool chooses_role = link.dependent_role == Role::promoted &&
                              is_promotable_instance(work, dependent) &&
                              work.of(dependent).assigned;
    return chooses_role ? require_for_promotion(work, dependent, clone, link) : 0;
  }
  int change = 0;
  for (const InstanceBatch& batch : instance_batches(work, clone)) {
    if (apply_batch(work, dependent, batch, link)) {
      continue;
    }
    for (const int instance : batch.instances) {
      change = model::add_scores(change, apply_link(work, dependent, instance, link, false));
    }
  }
  return change;
}

/// The container that is where the dependent is or may be.
int compatible_container(const Assignment& work, int dependent, const Resource& bundle) {
  const auto container_on = [&](int node) {
    for (const model::BundleReplica& replica : bundle.replicas) {
      if (!any_blocked(work.state, replica.container) &&
          location_of(work, replica.container, false) == node) {
        return replica.container;
      }
    }
    return -1;
  };
  const int where = location_of(work, dependent, false);
  if (where >= 0) {
    return container_on(work.is_guest(where) ? host_of(work, where, false) : where);
  }
  return find_on_best_node(work.state, work.placement, work.weights(dependent), container_on);
}

int apply_with_bundle(Assignment& work, int dependent, int index, const ColocationLink& link) {
  const Resource& bundle = work.resource(index);
  if (!work.of(index).assigned) {
    return 0;
  }
  if (is_collective(work.resource(link.dependent))) {
    const int container = compatible_container(work, dependent, bundle);
    if (container >= 0) {
      return apply_link(work, dependent, container, link, true);
    }
    if (link.score >= kInfinity) {
      assign_to(work, dependent, -1, true, true);
    }
    return 0;
  }
  int change = 0;
  NodesOfPrimary nodes;
  for (const model::BundleReplica& replica : bundle.replicas) {
    if (link.score < kInfinity) {
      change =
          model::add_scores(change, apply_link(work, dependent, replica.container, link, false));
      continue;
    }
    const int where = location_of(work, replica.container, false);
    const bool in_role = link.primary_role < Role::promoted ||
                         (replica.child >= 0 && work.next_role(replica.child) >= Role::promoted);
    if (where >= 0 && in_role && !any_blocked(work.state, replica.container)) {
      nodes[where] = 0;
    }
  }
  if (link.score >= kInfinity) {
    intersect_nodes(work, dependent, nodes);
  }
  return change;
}

int apply_with_group(Assignment& work, int dependent, int group, const ColocationLink& link) {
  const Resource& g = work.resource(group);
  if (!work.of(group).assigned || g.children.empty()) {
    return 0;
  }
  if (g.colocated) {
    // A mandatory link needs the whole group, an optional one follows wherever it is.
    const int member = link.score >= kInfinity ? g.children.back() : g.children.front();
    return apply_link(work, dependent, member, link, false);
  }
  int change = 0;
  if (link.score < kInfinity) {
    for (const int member : g.children) {
      change = model::add_scores(change, apply_link(work, dependent, member, link, false));
    }
  }
  return change;
}

/// A change of the promotion priority of a member is one of the group.
int apply_group_with(Assignment& work, int group, int primary, const ColocationLink& link) {
  const Resource& g = work.resource(group);
  int change = 0;
  if (g.children.empty() || (!g.colocated && link.score >= kInfinity)) {
    return change;
  }
  for (const int member : g.children) {
    change = model::add_scores(change, apply_link(work, member, primary, link, true));
    if (g.colocated) {
      break;
    }
  }
  int& priority = work.priority[at(group)];
  priority = change == 0 ? priority : model::add_scores(change, priority);
  return change;
}

}  // namespace

LinkEffect rules::effect_of(const Assignment& work, int dependent, int primary,
                            const ColocationLink& link, bool preview) {
  if (!preview && !work.of(primary).assigned) {
    return LinkEffect::nothing;
  }
  const int carrier = role_carrier(work, dependent);
  if (link.dependent_role >= Role::unpromoted && is_promotable_instance(work, carrier) &&
      work.of(carrier).assigned) {
    return LinkEffect::role;
  }
  if (!preview && work.of(dependent).assigned) {
    return LinkEffect::nothing;
  }
  if (link.dependent_role != Role::unknown && link.dependent_role != work.next_role(carrier)) {
    return LinkEffect::nothing;
  }
  if (link.primary_role != Role::unknown &&
      link.primary_role != work.next_role(role_carrier(work, primary))) {
    return LinkEffect::nothing;
  }
  return LinkEffect::location;
}

int rules::apply_to_priority(Assignment& work, int dependent, int primary,
                             const ColocationLink& link) {
  const int there = work.assigned_node(primary);
  const int here = work.assigned_node(dependent);
  if (here < 0) {
    return 0;
  }
  if (there >= 0 && link.primary_role != Role::unknown &&
      link.primary_role != work.next_role(role_carrier(work, primary))) {
    return 0;
  }
  int change = link.dependent_role == Role::unpromoted ? -link.score : link.score;
  if (there < 0 || !same_value(work.rules.node_value(work, here, link.node_attribute, dependent),
                               work.rules.node_value(work, there, link.node_attribute, primary))) {
    change = link.score >= kInfinity && link.dependent_role == Role::promoted ? -kInfinity : 0;
  }
  int& priority = work.priority[at(dependent)];
  priority = model::add_scores(change, priority);
  return change;
}

int apply_link(Assignment& work, int dependent, int primary, const ColocationLink& link,
               bool for_dependent) {
  const Variant variant = work.resource(for_dependent ? dependent : primary).variant;
  if (for_dependent) {
    if (variant == Variant::group) {
      return apply_group_with(work, dependent, primary, link);
    }
    return variant == Variant::primitive ? apply_link(work, dependent, primary, link, false) : 0;
  }
  if (variant == Variant::clone) {
    return apply_with_clone(work, dependent, primary, link);
  }
  if (variant == Variant::group) {
    return apply_with_group(work, dependent, primary, link);
  }
  if (variant == Variant::bundle) {
    return apply_with_bundle(work, dependent, primary, link);
  }
  if (variant == Variant::primitive) {
    const LinkEffect effect = work.rules.effect_of(work, dependent, primary, link, false);
    if (effect == LinkEffect::role) {
      return work.rules.apply_to_priority(work, dependent, primary, link);
    }
    if (effect == LinkEffect::location) {
      apply_to_scores(work, dependent, primary, link);
    }
  }
  return 0;
}

}  // namespace mainstay::scheduler
