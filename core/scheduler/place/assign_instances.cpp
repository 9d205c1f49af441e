// SPDX-License-Identifier: Apache-2.0
// The instances of a clone (or a bundle's containers). First those that run keep their nodes, as
// far as other wishes leave room there; then the others take what is left; what is over clone-max
// stays nowhere.
#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

#include "core/scheduler/place/assignment.h"

namespace mainstay::scheduler {
namespace {

using model::kInfinity;

using WeightsByResource = std::vector<std::pair<int, Weights>>;

void save(const Assignment& work, int resource, WeightsByResource& saved) {
  saved.emplace_back(resource, work.weights(resource));
  for (const int child : work.children(resource)) {
    save(work, child, saved);
  }
}

/// How often each node is taken by an instance of the collective around this one.
model::NodeMap<int>& counts_around(Assignment& work, int instance) {
  return work.instances[at(work.resource(instance).parent)];
}

bool parent_allows(const Assignment& work, int instance, int node) {
  const int parent = work.resource(instance).parent;
  return work.weights(parent)[node].allowed;
}

void count_instance(Assignment& work, int instance, int node) {
  if (node >= 0 && parent_allows(work, instance, node)) {
    auto& counts = counts_around(work, instance);
    counts.set(node, counts[node] + 1);
  }
}

/// The nodes on which a collective may run.
model::NodeSet open_nodes(const Assignment& work, int collective) {
  return work.weights(collective)
      .combined(work.placement.available,
                [](Weight weight, bool available) { return available && weight.is_eligible(); });
}

void record_full_nodes(Assignment& work, int instance, const model::NodeSet& open, int limit) {
  const auto full = open.combined(counts_around(work, instance), [limit](bool is_open, int count) {
    return is_open && count >= limit;
  });
  work.weights(instance).zip(full, [&](int begin, int end, Weight weight, bool is_full) {
    if (weight.allowed && is_full) {
      record_reason(work, {.cause = model::ScoreCause::limit,
                           .resource = instance,
                           .node = begin,
                           .score = -kInfinity,
                           .other = work.resource(instance).parent,
                           .nodes = end - begin});
    }
  });
}

/// The number of instances at which a node is full for this one.
int node_limit(const Assignment& work, int instance, int per_node) {
  return work.resource(instance).removed ? 0 : per_node;
}

/// Bans the nodes that are not open or are full. The counts come last, because they have the most
/// runs.
Weights on_vacant_nodes(Weights weights, const model::NodeSet& open,
                        const model::NodeMap<int>& counts, int limit) {
  weights.update(open, ban_unless);
  weights.update(counts, [limit](Weight& weight, int count) { ban_unless(weight, count < limit); });
  return weights;
}

void ban_full_nodes(Assignment& work, int instance, int per_node) {
  const model::NodeSet open = open_nodes(work, work.resource(instance).parent);
  const model::NodeMap<int>& counts = counts_around(work, instance);
  const int limit = node_limit(work, instance, per_node);
  const auto is_full = [&](int node) { return counts[node] >= limit; };
  if (work.traces(PlacementTrace::Detail::all_nodes) ||
      std::ranges::any_of(work.resource(instance).running_on, is_full)) {
    record_full_nodes(work, instance, open, limit);
  }
  Weights& weights = work.change_weights(instance);
  if (!work.children(instance).empty()) {
    // The members get the bans that are added here, but not the other scores of their group.
    Weights bans = weights;
    bans.update([](Weight& weight) { weight.score = 0; });
    bans = on_vacant_nodes(std::move(bans), open, counts, limit);
    for (const int child : work.children(instance)) {
      work.change_weights(child).update(bans,
                                        [](Weight& weight, Weight ban) { weight.add(ban.score); });
    }
  }
  weights = on_vacant_nodes(std::move(weights), open, counts, limit);
}

/// Reserves the places that assign_early() is certain to try before `current`, and returns their
/// number. Score lines list each attempt, so no attempt is skipped for them.
std::int64_t reserve_better_places(Assignment& work, int instance, int current, int per_node) {
  const InstancePulls* pulls = instance_pulls_of(work, instance);
  const model::ClusterOptions& options = work.state.options;
  if (pulls == nullptr || work.traces(PlacementTrace::Detail::score_lines) ||
      options.placement_strategy != "default" || options.lacks_fencing() ||
      options.stop_all_resources || !work.managed(instance) ||
      work.next_role(instance) == model::Role::stopped ||
      !work.rules.links_with_others(work, instance).empty()) {
    return 0;
  }
  const Weights open =
      on_vacant_nodes(work.weights(instance), open_nodes(work, work.resource(instance).parent),
                      counts_around(work, instance), node_limit(work, instance, per_node));
  const model::NodeSet better = pulls->nodes_before(open, current);
  std::int64_t reserved = 0;
  auto& counts = counts_around(work, instance);
  counts.zip(better, [&](int begin, int end, int count, bool is_better) {
    reserved += is_better ? std::int64_t{end - begin} * (per_node - count) : 0;
  });
  counts.update(better, [&](int& count, bool is_better) { count = is_better ? per_node : count; });
  return reserved;
}

int assign_instance(Assignment& work, int instance, int prefer, int per_node, bool stop_if_fail) {
  if (work.of(instance).assigning) {
    return -1;
  }
  ban_full_nodes(work, instance, per_node);
  const int chosen = assign(work, instance, prefer, stop_if_fail);
  count_instance(work, instance, chosen);
  return chosen;
}

/// The node on which a running instance should be kept if possible; -1: none.
int node_to_keep(Assignment& work, int instance, int optimum) {
  if (current_node(work, instance) < 0 || work.of(instance).assigned ||
      work.resource(instance).failed) {
    return -1;
  }
  const int node = current_node(work, instance);
  if (!work.is_available(node) || work.late_score(node) < 0) {
    return -1;
  }
  const bool full =
      parent_allows(work, instance, node) && counts_around(work, instance)[node] >= optimum;
  return full ? -1 : node;
}

/// The scores of an abandoned attempt explain nothing. The attempt may have placed other resources.
void discard_reasons(Assignment& work, int instance, std::size_t since) {
  if (work.trace == nullptr) {
    return;
  }
  auto& reasons = work.trace->reasons;
  const auto is_own = [&](const ScoreReason& reason) {
    return reason.resource == instance || work.resource(reason.resource).parent == instance;
  };
  reasons.erase(
      std::remove_if(reasons.begin() + static_cast<std::ptrdiff_t>(since), reasons.end(), is_own),
      reasons.end());
}

/// The state before an attempt to assign an instance, without the counts of its collective.
class Checkpoint {
 public:
  Checkpoint(Assignment& work, int instance)
      : work_(work),
        instance_(instance),
        reasons_(work.trace == nullptr ? 0 : work.trace->reasons.size()) {
    save(work, instance, weights_);
  }

  int instance() const { return instance_; }

  /// `chosen` is the result of the attempt.
  void restore(int chosen) const {
    for (const auto& [resource, before] : weights_) {
      work_.change_weights(resource) = before;
    }
    discard_reasons(work_, instance_, reasons_);
    if (chosen < 0) {
      work_.of(instance_).assigned = false;
    } else {
      unassign(work_, instance_);
    }
  }

 private:
  Assignment& work_;
  int instance_;
  std::size_t reasons_;
  WeightsByResource weights_;
};

/// Tries to leave an instance where it runs. When its wishes send it elsewhere, that place is
/// reserved for another instance and the attempt repeated, so that instances move as little as
/// possible. `prefer` is the node that wins a tie.
bool try_to_keep(Assignment& work, int instance, int prefer, int per_node, int available) {
  const int current = current_node(work, instance);
  const Checkpoint checkpoint(work, instance);
  const model::NodeMap<int> counts = counts_around(work, instance);
  int chosen = -1;
  for (auto reserved = reserve_better_places(work, instance, current, per_node);
       reserved < available; ++reserved) {
    chosen = assign_instance(work, instance, prefer, per_node, false);
    if (chosen == current) {
      break;
    }
    checkpoint.restore(chosen);
    if (std::exchange(chosen, -1) < 0) {
      break;
    }
  }
  counts_around(work, instance) = counts;
  count_instance(work, instance, chosen);
  return chosen >= 0;
}

/// The same, unless the instance avoids its node before its colocations are applied.
bool assign_early(Assignment& work, int instance, int prefer, int per_node, int available) {
  const int current = current_node(work, instance);
  return work.weights(instance)[current].is_eligible() && work.is_available(current) &&
         try_to_keep(work, instance, prefer, per_node, available);
}

/// Keeps the instances whose colocations outweigh a negative score of their node, and returns their
/// number. Pacemaker 3.0 gives that node to an inactive instance, so the clone restarts there
/// without end.
int keep_attracted(Assignment& work, const std::vector<int>& instances, int per_node,
                   int available) {
  const auto may_be_attracted = [&](int instance, int node) {
    const Weight weight = work.weights(instance)[node];
    return weight.allowed && weight.score < 0 && weight.score > -kInfinity &&
           !(work.rules.links_with_this(work, instance).empty() &&
             work.rules.links_with_others(work, instance).empty());
  };
  int kept = 0;
  for (const int instance : instances) {
    const int node = node_to_keep(work, instance, per_node);
    if (node >= 0 && kept < available && may_be_attracted(instance, node) &&
        try_to_keep(work, instance, node, per_node, available - kept)) {
      ++kept;
    }
  }
  return kept;
}

/// Whether dependents can attract several instances to one node, and none profits from a node that
/// the instances vacate.
bool gathers_without_gain(const Assignment& work, int collective, int per_node) {
  const Links& links = work.colocations.with_this[at(collective)];
  const auto attracts = [&](int link) { return work.colocations[link].score > 0; };
  return per_node > 1 && !links.empty() && std::ranges::all_of(links, attracts);
}

/// Keeps the instance on its node, unless it prefers `target` without the attraction of dependents.
bool keep_rather_than_move(Assignment& work, int instance, int target, int per_node) {
  const int node = node_to_keep(work, instance, per_node);
  if (node < 0) {
    return false;
  }
  auto& counts = counts_around(work, instance);
  // All other nodes count as full.
  const model::NodeMap<int> actual = std::exchange(counts, {work.node_count(), per_node});
  counts.set(node, actual[node]);
  counts.set(target, actual[target]);
  Progress& collective = work.of(work.resource(instance).parent);
  collective.ignores_attraction = true;
  const bool is_kept = assign_early(work, instance, node, per_node, 1);
  collective.ignores_attraction = false;
  counts = actual;
  count_instance(work, instance, is_kept ? node : -1);
  return is_kept;
}

/// Reverts a move to the node of another instance if only dependents cause it. They require one
/// instance there, but Pacemaker 3.0 fills the node. All instances must be assigned, so that every
/// node that has one keeps one.
void revert_needless_move(Assignment& work, const Checkpoint& before, int per_node) {
  const int instance = before.instance();
  const int target = location_of(work, instance, false);
  auto& counts = counts_around(work, instance);
  if (target < 0 || target == current_node(work, instance) || counts[target] < 2) {
    return;
  }
  before.restore(target);
  counts.set(target, counts[target] - 1);
  if (!keep_rather_than_move(work, instance, target, per_node)) {
    assign_instance(work, instance, target, per_node, true);
  }
}

/// Keeps the instances above the optimum that would choose their own node, and returns their
/// number. Pacemaker 3.0 lets an instance from another node displace them, so that the two swap
/// without end.
int keep_surplus(Assignment& work, const std::vector<int>& instances, int per_node, int available) {
  std::vector<int> surplus;
  std::set<int> nodes;
  for (const int instance : instances) {
    if (const int node = node_to_keep(work, instance, per_node); node >= 0) {
      surplus.push_back(instance);
      nodes.insert(node);
    }
  }
  int kept = 0;
  for (const int instance : surplus) {
    if (nodes.size() > 1 && kept < available && !work.of(instance).assigned &&
        assign_early(work, instance, -1, per_node, 1)) {
      ++kept;
    }
  }
  return kept;
}

int optimal_per_node(Assignment& work, int collective, int maximum) {
  const Weights& weights = work.weights(collective);
  int nodes = 0;
  weights.zip(work.placement.available, [&](int begin, int end, Weight weight, bool available) {
    nodes += weight.allowed && available ? end - begin : 0;
  });
  return nodes > 0 ? std::max(1, maximum / nodes) : 1;
}

}  // namespace

void rules::assign_instances(Assignment& work, int collective, const std::vector<int>& instances,
                             int maximum, int per_node) {
  work.instances[at(collective)] = {work.node_count(), 0};
  prepare_instance_pulls(work, collective);
  const int optimum = optimal_per_node(work, collective, maximum);
  int assigned = 0;
  for (const int instance : instances) {
    if (assigned >= maximum) {
      break;
    }
    if (work.of(instance).assigned) {
      continue;
    }
    const int keep = node_to_keep(work, instance, optimum);
    if (keep >= 0 && assign_early(work, instance, keep, per_node, maximum - assigned)) {
      ++assigned;
    }
  }
  if (per_node > optimum) {
    assigned += keep_surplus(work, instances, per_node, maximum - assigned);
  }
  assigned += keep_attracted(work, instances, per_node, maximum - assigned);
  const bool may_revert = gathers_without_gain(work, collective, per_node);
  std::vector<Checkpoint> checkpoints;
  for (const int instance : instances) {
    if (work.of(instance).assigned) {
      continue;
    }
    if (assigned >= maximum) {
      add_score(work, instance, -1, -kInfinity, model::ScoreCause::limit,
                work.resource(collective).id);
      continue;
    }
    if (may_revert && node_to_keep(work, instance, per_node) >= 0) {
      checkpoints.emplace_back(work, instance);
    }
    if (assign_instance(work, instance, -1, per_node, true) >= 0) {
      ++assigned;
    }
  }
  // Restoring a checkpoint invalidates the later ones.
  for (; !checkpoints.empty(); checkpoints.pop_back()) {
    revert_needless_move(work, checkpoints.back(), per_node);
  }
  work.instance_pulls.erase(collective);
}

}  // namespace mainstay::scheduler
