// SPDX-License-Identifier: Apache-2.0
// Which instance of a clone is served first, and which instance belongs to another resource's node.
#include <algorithm>

#include "core/scheduler/place/assignment.h"

namespace mainstay::scheduler {
namespace {

using model::Resource;
using model::Role;

/// Negative if the first is true and the second is not.
int prefer_true(bool a, bool b) {
  return static_cast<int>(b) - static_cast<int>(a);
}

int instance_number(const Resource& instance) {
  const auto colon = instance.id.rfind(':');
  return colon == std::string::npos ? -1 : std::atoi(instance.id.c_str() + colon + 1);
}

bool did_fail(const Assignment& work, int resource) {
  const auto& children = work.children(resource);
  return work.resource(resource).failed ||
         std::any_of(children.begin(), children.end(),
                     [&](int child) { return did_fail(work, child); });
}

/// Whether the instance may be where it runs; if not, it counts as not running.
bool is_allowed(const Assignment& work, int instance, int& node) {
  if (node < 0) {
    return true;
  }
  const Weights& weights = work.weights(instance);
  if (weights[node].allowed && weights[node].score >= 0) {
    return true;
  }
  node = -1;
  return false;
}

/// Adds the effect of all colocations of an instance to each allowed node, independently.
void add_colocations(Assignment& work, int instance, Weights& nodes) {
  PullMode mode;
  mode.per_node = work.rules.shortcuts;
  const auto factor = [](const ColocationLink& link) {
    return static_cast<float>(link.score) / static_cast<float>(model::kInfinity);
  };
  for (const int index : work.rules.links_with_others(work, instance)) {
    const ColocationLink& link = work.colocations[index];
    work.rules.add_colocated_scores(work, link.primary, instance, &link, factor(link), mode, nodes);
  }
  mode.nonnegative = true;
  for (const int index : work.rules.links_with_this(work, instance)) {
    const ColocationLink& link = work.colocations[index];
    if (has_influence(work, link, instance)) {
      work.rules.add_colocated_scores(work, link.dependent, instance, &link, factor(link), mode,
                                      nodes);
    }
  }
}

/// Whether add_colocations() has the same effect for both instances.
bool are_colocated_alike(const Assignment& work, int a, int b) {
  return has_only_links_of_clone(work, a) && has_only_links_of_clone(work, b) &&
         work.resource(a).failed == work.resource(b).failed &&
         work.resource(a).running_on.size() == work.resource(b).running_on.size();
}

}  // namespace

/// What all colocations together make of the node on which an instance runs; one that is about to
/// be left is bad from the outset.
int InstanceOrder::colocated_score(int instance) {
  const int node = current_node(work_, instance);
  if (sample_ < 0 && work_.rules.shortcuts && has_only_links_of_clone(work_, instance)) {
    sample_ = instance;
    all_nodes_ = Weights::generate(work_.node_count(), [&](int each) {
      return Weight{work_.late_score(each), true};
    });
    add_colocations(work_, instance, all_nodes_);
  }
  if (sample_ >= 0 && are_colocated_alike(work_, sample_, instance)) {
    return all_nodes_[node].score;
  }
  const auto [score, is_new] = scores_.try_emplace(instance);
  if (is_new) {
    Weights nodes(work_.node_count(), {});
    nodes.set(node, {work_.late_score(node), true});
    add_colocations(work_, instance, nodes);
    score->second = nodes[node].score;
  }
  return score->second;
}

/// Where both run allowed: how good the places are.
int InstanceOrder::compare_places(int a, int b, int node_a, int node_b) {
  if (const int rc = prefer_true(work_.is_available(node_a), work_.is_available(node_b)); rc != 0) {
    return rc;
  }
  const int parent = work_.resource(a).parent;
  const Weights& around = work_.weights(parent);
  const bool allowed_a = around[node_a].allowed;
  const bool allowed_b = around[node_b].allowed;
  if (!allowed_a || !allowed_b) {
    return prefer_true(allowed_a, allowed_b);
  }
  const auto& counts = work_.instances[at(parent)];
  if (counts[node_a] != counts[node_b]) {
    return counts[node_a] < counts[node_b] ? -1 : 1;
  }
  if (const int rc = prefer_true(!did_fail(work_, a), !did_fail(work_, b)); rc != 0) {
    return rc;
  }
  if (const int difference = colocated_score(b) - colocated_score(a); difference != 0) {
    return difference;
  }
  const int number_a = instance_number(work_.resource(a));
  const int number_b = instance_number(work_.resource(b));
  return number_a == number_b ? 0 : (number_a < number_b ? -1 : 1);
}

int InstanceOrder::operator()(int a, int b) {
  int count_a = 0;
  int count_b = 0;
  int node_a = current_node(work_, a, &count_a);
  int node_b = current_node(work_, b, &count_b);
  if (count_a > 0 && count_b > 0 && count_a != count_b) {
    return count_a < count_b ? -1 : 1;
  }
  const bool allowed_a = is_allowed(work_, a, node_a);
  const bool allowed_b = is_allowed(work_, b, node_b);
  if (allowed_a != allowed_b) {
    return prefer_true(allowed_a, allowed_b);
  }
  if (work_.priority[at(a)] != work_.priority[at(b)]) {
    return work_.priority[at(a)] > work_.priority[at(b)] ? -1 : 1;
  }
  if (node_a < 0 || node_b < 0) {
    return prefer_true(node_a >= 0, node_b >= 0);
  }
  return compare_places(a, b, node_a, node_b);
}

const PlacedInstances& placed_instances(Assignment& work, int clone) {
  const auto [entry, is_new] = work.placed.try_emplace(clone);
  PlacedInstances& placed = entry->second;
  if (is_new) {
    placed.nodes = {work.node_count(), false};
    for (const int instance : work.children(clone)) {
      const int node = location_of(work, instance, false);
      if (node >= 0 && !any_blocked(work.state, instance)) {
        placed.nodes.set(node, true);
        placed.by_node.emplace(node, instance);
      }
    }
  }
  return placed;
}

int compatible_instance(Assignment& work, int match, int clone, Role role) {
  const std::multimap<int, int>& instances = placed_instances(work, clone).by_node;
  if (instances.empty()) {
    return -1;
  }
  const auto instance_on = [&](int node) {
    for (auto [each, end] = instances.equal_range(node); each != end; ++each) {
      if (role == Role::unknown || role == role_of(work, each->second, false)) {
        return each->second;
      }
    }
    return -1;
  };
  const int where = location_of(work, match, false);
  return where >= 0
             ? instance_on(where)
             : find_on_best_node(work.state, work.placement, work.weights(match), instance_on);
}

}  // namespace mainstay::scheduler
