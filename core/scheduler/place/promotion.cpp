// SPDX-License-Identifier: Apache-2.0
// Promotable clones: the agents' promotion scores (node attribute master-RESOURCE) attract
// instances; once placed, each instance's score, role locations and role colocations decide which
// are promoted. Pacemaker Explained, "Promotable clones".
#include <algorithm>
#include <functional>

#include "core/model/data_standing.h"
#include "core/scheduler/place/assignment.h"
#include "core/scheduler/read/xml.h"

namespace mainstay::scheduler {
namespace {

using model::kInfinity;
using model::Resource;
using model::Role;
using model::Variant;

/// Calls `use` with the counterpart of a primitive in every instance.
template <typename Use>
void for_counterparts(const Assignment& work, int collective, const std::string& base,
                      const Use& use) {
  for (const int child : work.children(collective)) {
    const Resource& r = work.resource(child);
    if (r.variant != Variant::primitive) {
      for_counterparts(work, child, base, use);
    } else if (r.base == base) {
      use(r);
    }
  }
}

/// The nodes on which the promotion score counts for this instance, if the instance may run there.
model::NodeSet nodes_with_promotion_score(Assignment& work, int primitive) {
  const Resource& r = work.resource(primitive);
  if (r.running_on.empty() && !r.known_on.contains(true)) {
    return {work.node_count(), true};
  }
  const auto unite = [](bool& own, bool other) { own = own || other; };
  model::NodeSet nodes = r.known_on;
  for (const int node : r.running_on) {
    nodes.set(node, true);
  }
  if (r.unique) {
    return nodes;
  }
  const int clone = top_of(work, primitive);
  const auto [entry, is_new] =
      work.inactive_on.try_emplace({clone, r.base}, work.node_count(), false);
  model::NodeSet& inactive = entry->second;
  if (is_new) {
    for_counterparts(work, clone, r.base,
                     [&](const Resource& other) { inactive.update(other.known_on, unite); });
    for_counterparts(work, clone, r.base, [&](const Resource& other) {
      for (const int node : other.running_on) {
        inactive.set(node, false);
      }
    });
  }
  nodes.update(inactive, unite);
  return nodes;
}

/// The value that the agent set on a node, of a group the sum; 0 if nobody set any (`is_default`).
int promotion_score(Assignment& work, int resource, int node, bool& is_default) {
  const Resource& r = work.resource(resource);
  is_default = true;
  if (!work.children(resource).empty()) {
    int sum = 0;
    for (const int child : work.children(resource)) {
      bool child_default = true;
      sum += promotion_score(work, child, node, child_default);
      is_default = is_default && child_default;
    }
    return sum;
  }
  if (!work.weights(resource)[node].is_eligible() ||
      !nodes_with_promotion_score(work, resource)[node]) {
    return 0;
  }
  if (work.reads_host[at(resource)] != 0 && work.is_guest(node)) {
    node = host_of(work, node, !work.of(resource).assigned);
    if (node < 0) {
      return 0;
    }
  }
  const auto& attributes = work.node(node).attributes;
  auto found = attributes.find("master-" + (r.history_id.empty() ? r.id : r.history_id));
  if (found == attributes.end() && !r.unique) {
    found = attributes.find("master-" + r.base);
  }
  if (found == attributes.end()) {
    return 0;
  }
  is_default = false;
  return parse_score(found->second);
}

/// Includes each node for which promotion_score() can find an attribute.
model::NodeSet nodes_with_promotion_attribute(const Assignment& work) {
  const auto is_score = [](const auto& attribute) {
    return attribute.first.starts_with("master-");
  };
  return model::NodeSet::generate(work.node_count(), [&](int node) {
    return work.is_guest(node) || std::ranges::any_of(work.node(node).attributes, is_score);
  });
}

/// The union of nodes_with_promotion_score() for the primitives of an instance.
model::NodeSet scored_nodes(Assignment& work, int instance) {
  if (work.children(instance).empty()) {
    return nodes_with_promotion_score(work, instance);
  }
  model::NodeSet nodes(work.node_count(), false);
  for (const int member : work.children(instance)) {
    nodes.update(scored_nodes(work, member), [](bool& any, bool own) { any = any || own; });
  }
  return nodes;
}

void add_role_locations(Assignment& work, int instance, int constrained, int node) {
  for (const int index : work.promoted_locations) {
    const model::LocationConstraint& location = work.state.locations[at(index)];
    if (location.resource != constrained) {
      continue;
    }
    for (const auto& [where, score] : location.nodes) {
      if (where == node) {
        work.priority[at(instance)] = model::add_scores(work.priority[at(instance)], score);
        break;
      }
    }
  }
}

/// `recorded`: see model::recorded_primitives().
void set_priority(Assignment& work, int clone, int instance,
                  const std::vector<std::string>& recorded) {
  const int node = location_of(work, instance, false);
  if (node < 0) {
    return;
  }
  const Role next = role_of(work, instance, false);
  int& priority = work.priority[at(instance)];
  const bool is_outdated = model::lacks_data(work.node(node), recorded) &&
                           role_of(work, instance, true) != Role::promoted;
  if (!is_outdated && (next == Role::started || next == Role::unknown)) {
    bool is_default = true;
    priority = promotion_score(work, instance, node, is_default);
    priority = is_default ? -1 : priority;
  } else if (next != Role::promoted) {
    priority = -kInfinity;
  }
  add_role_locations(work, instance, instance, node);
  add_role_locations(work, instance, clone, node);
  // A role named for a bundle is about what is promoted in it.
  const int around = work.resource(clone).parent;
  if (around >= 0 && work.resource(around).variant == Variant::bundle) {
    add_role_locations(work, instance, around, node);
  }
  for (const int index : work.rules.links_with_others(work, instance)) {
    const ColocationLink& link = work.colocations[index];
    apply_link(work, instance, link.primary, link, true);
  }
  work.placement.promotion[at(instance)] = next == Role::promoted ? kInfinity : priority;
}

void require_tickets(Assignment& work, int clone) {
  for (const model::TicketConstraint& each : work.state.ticket_constraints) {
    if (each.resource != clone || each.role != Role::promoted) {
      continue;
    }
    const auto ticket = work.state.tickets.find(each.ticket);
    if (ticket == work.state.tickets.end() || !ticket->second.granted || ticket->second.standby) {
      add_score(work, clone, -1, -kInfinity, model::ScoreCause::ticket, each.ticket);
    }
  }
}

int compare_for_promotion(const Assignment& work, InstanceOrder& instance_order, int a, int b) {
  const auto& order = work.placement.promotion;
  if (order[at(a)] != order[at(b)]) {
    return order[at(a)] > order[at(b)] ? -1 : 1;
  }
  const Role role_a = role_of(work, a, true);
  const Role role_b = role_of(work, b, true);
  if (role_a != role_b) {
    return role_a > role_b ? -1 : 1;
  }
  return instance_order(a, b);
}

void sort_for_promotion(Assignment& work, int clone) {
  if (work.of(clone).roles_chosen) {
    return;
  }
  work.of(clone).roles_chosen = true;
  work.of(clone).merging = true;
  auto& order = work.placement.promotion;
  for (const int instance : work.children(clone)) {
    const int node = location_of(work, instance, false);
    if (order[at(instance)] >= 0 && node >= 0) {
      work.set_score(clone, node,
                     model::add_scores(order[at(instance)], work.weights(clone)[node].score));
    }
  }
  work.rules.pull_promoted(work, clone);
  require_tickets(work, clone);
  for (const int instance : work.children(clone)) {
    const int node = location_of(work, instance, false);
    if (!work.managed(instance) && work.next_role(instance) == Role::promoted) {
      order[at(instance)] = kInfinity;
    } else if (node < 0) {
      order[at(instance)] = -kInfinity;
    } else if (order[at(instance)] >= 0) {
      order[at(instance)] = work.weights(clone)[node].score;
    }
  }
  InstanceOrder instance_order(work);
  sort_like_merge(work.children(clone),
                  [&](int a, int b) { return compare_for_promotion(work, instance_order, a, b); });
  work.of(clone).merging = false;
}

template <typename Test>
bool holds_for_any_part(const Assignment& work, int resource, const Test& test) {
  return test(resource) || std::ranges::any_of(work.children(resource), [&](int child) {
           return holds_for_any_part(work, child, test);
         });
}

/// A volatile primary has saved its data in a clean stop. After a failure it may have less than its
/// replicas, so it comes last, whatever its score is.
void prefer_replicas(Assignment& work, int clone, const std::vector<std::string>& recorded) {
  std::ranges::stable_partition(work.children(clone), [&](int instance) {
    const int node = location_of(work, instance, false);
    if (node < 0 || !model::is_volatile(work.node(node), recorded)) {
      return true;
    }
    const bool is_promoted = role_of(work, instance, true) == Role::promoted;
    return !holds_for_any_part(work, instance, [&](int part) {
      return work.resource(part).failed || (!is_promoted && work.node(node).failures_of(part) > 0);
    });
  });
}

/// Whether a node can be relied on: a guest only once its container has its place.
bool can_run(const Assignment& work, int node) {
  return work.is_available(node) && (!work.is_guest(node) || host_of(work, node, false) >= 0);
}

/// Where an instance may be promoted; -1: not at all.
int promotable_on(Assignment& work, int instance, int clone) {
  for (const int child : work.children(instance)) {
    if (promotable_on(work, child, clone) < 0) {
      return -1;
    }
  }
  const int node = location_of(work, instance, false);
  if (node < 0) {
    return -1;
  }
  if (!work.managed(instance)) {
    if (role_of(work, instance, true) != Role::promoted) {
      return -1;
    }
  } else if (work.priority[at(instance)] < 0 || !can_run(work, node)) {
    return -1;
  }
  const bool full = work.managed(instance) &&
                    work.instances[at(clone)][node] >= work.resource(clone).promoted_node_max;
  return !work.weights(clone)[node].allowed || full ? -1 : node;
}

bool is_placed(const Assignment& work, int resource) {
  const auto& children = work.children(resource);
  return children.empty() ? work.placement.node[at(resource)] >= 0
                          : std::any_of(children.begin(), children.end(),
                                        [&](int child) { return is_placed(work, child); });
}

void set_unpromoted(Assignment& work, int resource) {
  work.next_role(resource) = is_placed(work, resource) ? Role::unpromoted : Role::stopped;
  for (const int child : work.children(resource)) {
    set_unpromoted(work, child);
  }
}

void set_promoted(Assignment& work, int resource) {
  if (work.next_role(resource) == Role::unknown) {
    work.next_role(resource) = Role::promoted;
  }
  for (const int child : work.children(resource)) {
    set_promoted(work, child);
  }
}

}  // namespace

void rules::pull_promoted(Assignment& work, int clone) {
  const auto factor = [](const ColocationLink& link) {
    return static_cast<float>(link.score) / static_cast<float>(model::kInfinity);
  };
  for (const int index : work.rules.links_with_this(work, clone)) {
    const ColocationLink& link = work.colocations[index];
    if (link.primary_role == model::Role::promoted && has_influence(work, link)) {
      PullMode mode;
      mode.roll_back = true;
      mode.nonnegative = true;
      work.rules.add_colocated_scores(work, link.dependent, clone, &link, factor(link), mode,
                                      work.change_weights(clone));
    }
  }
}

void add_promotion_scores(Assignment& work, int clone) {
  if (work.of(clone).promotion_scores_added) {
    return;
  }
  work.of(clone).promotion_scores_added = true;
  const model::NodeSet with_attribute = nodes_with_promotion_attribute(work);
  for (const int instance : work.children(clone)) {
    Weights& weights = work.change_weights(instance);
    const auto usable =
        weights.combined(work.placement.available,
                         [](Weight weight, bool available) { return weight.allowed && available; });
    const auto scored = usable.combined(scored_nodes(work, instance), std::logical_and())
                            .combined(with_attribute, std::logical_and());
    int& priority = work.priority[at(instance)];
    if (scored.count_if(std::identity()) < usable.count_if(std::identity())) {
      priority = std::max(priority, 0);  // The other nodes have the score 0.
    }
    scored.for_each_node(true, [&](int node) {
      bool is_default = true;
      const int score = promotion_score(work, instance, node, is_default);
      if (score > 0) {
        weights.set(node, {model::add_scores(weights[node].score, score), true});
        record_reason(work, {model::ScoreCause::promotion, instance, node, score});
      }
      priority = std::max(priority, score);
    });
  }
}

void choose_roles(Assignment& work, int clone) {
  auto& counts = work.instances[at(clone)];
  counts = {work.node_count(), 0};
  const std::vector<int> instances = work.children(clone);
  const std::vector<std::string> recorded =
      instances.empty() ? std::vector<std::string>()
                        : model::recorded_primitives(work.state, work.resource(instances.front()));
  for (const int instance : instances) {
    set_priority(work, clone, instance, recorded);
  }
  sort_for_promotion(work, clone);
  if (!recorded.empty()) {
    prefer_replicas(work, clone, recorded);
  }
  const Resource& r = work.resource(clone);
  const auto& options = work.state.options;
  int promoted = 0;
  for (const int instance : work.children(clone)) {
    const int node = location_of(work, instance, false);
    const int order = work.placement.promotion[at(instance)];
    if (work.traces(PlacementTrace::Detail::score_lines)) {
      work.trace->lines.push_back({ScoreLine::Stage::promotion, instance, node, order});
    }
    int chosen = -1;
    if (order >= 0 && (promoted < r.promoted_max || !work.managed(clone))) {
      chosen = promotable_on(work, instance, clone);
    }
    const bool frozen = !options.have_quorum &&
                        options.quorum_policy == model::QuorumPolicy::freeze &&
                        role_of(work, instance, true) < Role::promoted;
    if (chosen < 0 || frozen) {
      set_unpromoted(work, instance);
      continue;
    }
    counts.set(chosen, counts[chosen] + 1);
    set_promoted(work, instance);
    ++promoted;
  }
}

}  // namespace mainstay::scheduler
