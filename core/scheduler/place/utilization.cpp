// SPDX-License-Identifier: Apache-2.0
// Utilization: nodes without room for a resource and everything that must be with it are banned if
// another has room; else those without room for it alone. Pacemaker Explained, "Utilization and
// Placement Strategy".
#include <algorithm>

#include "core/scheduler/place/assignment.h"
#include "core/scheduler/read/xml.h"

namespace mainstay::scheduler {
namespace {

using model::kInfinity;
using model::Resource;
using model::Variant;
using Amounts = std::map<std::string, int>;

int amount(const std::string& text) {
  return parse_int(text, 0);
}

/// Resources that must be on the same node, in the order in which they were found, and quick to
/// ask.
struct Chain {
  explicit Chain(std::size_t resources) : known(resources) {}
  std::vector<int> order;
  std::vector<bool> known;  ///< by resource
  bool has(int resource) const { return known[at(resource)]; }
  void add(int resource) {
    order.push_back(resource);
    known[at(resource)] = true;
  }
};

bool spreads_over_members(const Assignment& work, const Resource& group) {
  return group.colocated ||
         (group.parent >= 0 && work.resource(group.parent).variant == Variant::clone);
}

void add_chain(const Assignment& work, int resource, int origin, Chain& chain);

void add_linked(const Assignment& work, int resource, int origin, Chain& chain) {
  for (const int index : work.rules.links_with_others(work, resource)) {
    const ColocationLink& link = work.colocations[index];
    if (link.primary != origin && link.score >= kInfinity &&
        work.rules.effect_of(work, resource, link.primary, link, true) == LinkEffect::location) {
      add_chain(work, link.primary, origin, chain);
    }
  }
  const bool is_clone = work.resource(resource).variant == Variant::clone;
  for (const int index : work.rules.links_with_this(work, resource)) {
    const ColocationLink& link = work.colocations[index];
    if (link.dependent == origin ||
        (is_clone && work.resource(link.dependent).variant != Variant::clone)) {
      continue;
    }
    if (link.score >= kInfinity &&
        work.rules.effect_of(work, link.dependent, resource, link, true) == LinkEffect::location) {
      add_chain(work, link.dependent, origin, chain);
    }
  }
}

void add_chain(const Assignment& work, int resource, int origin, Chain& chain) {
  const Resource& r = work.resource(resource);
  if (r.variant == Variant::group && spreads_over_members(work, r)) {
    chain.add(resource);
    for (const int member : r.children) {
      add_chain(work, member, origin, chain);
    }
    return;
  }
  if (!chain.has(resource)) {
    chain.add(resource);
    add_linked(work, resource, origin, chain);
  }
}

void sum_up(const Assignment& work, int resource, const Chain& chain, Amounts& sum);

void sum_group(const Assignment& work, const Resource& group, const Chain& chain, Amounts& sum) {
  for (const int member : group.children) {
    if (!chain.has(member)) {
      sum_up(work, member, chain, sum);
    }
    if (!spreads_over_members(work, group)) {
      return;
    }
  }
}

/// Of a clone the instance that is in the chain counts, else any one.
void sum_clone(const Assignment& work, int clone, const Chain& chain, Amounts& sum) {
  bool counted = false;
  for (const int child : work.children(clone)) {
    const auto& members = work.children(child);
    const bool member_counts =
        std::any_of(members.begin(), members.end(), [&](int member) { return chain.has(member); });
    if (chain.has(child)) {
      counted = true;
    } else if (member_counts) {
      sum_up(work, child, chain, sum);
      counted = true;
    }
  }
  if (!counted && !work.children(clone).empty()) {
    sum_up(work, work.children(clone).front(), chain, sum);
  }
}

void sum_up(const Assignment& work, int resource, const Chain& chain, Amounts& sum) {
  const Resource& r = work.resource(resource);
  if (work.of(resource).assigned) {
    return;
  }
  if (r.variant == Variant::group) {
    sum_group(work, r, chain, sum);
  } else if (r.variant == Variant::clone) {
    sum_clone(work, resource, chain, sum);
  } else if (r.variant == Variant::primitive) {
    for (const auto& [name, value] : r.utilization) {
      sum[name] += amount(value);
    }
  }
}

bool has_room(const Assignment& work, int node, const Amounts& needed) {
  const Amounts& free = work.placement.free_capacity[at(node)];
  return std::all_of(needed.begin(), needed.end(), [&](const auto& need) {
    const auto found = free.find(need.first);
    return need.second <= (found == free.end() ? 0 : found->second);
  });
}

void ban_full(Assignment& work, int resource, const std::vector<int>& nodes,
              const Amounts& needed) {
  for (const int node : nodes) {
    if (!has_room(work, node, needed)) {
      add_score(work, resource, node, -kInfinity, model::ScoreCause::capacity,
                work.resource(resource).id);
    }
  }
}

int effective_score(Weight weight) {
  return weight.allowed ? weight.score : -kInfinity;
}

/// Compares on the node with the lowest rank on which the scores differ. Negative: `a` is higher.
int compare_on_best_node(const Weights& a, const Weights& b, const std::vector<int>& ranks) {
  std::pair best{a.size(), 0};
  a.zip(b, [&](int begin, int end, Weight left, Weight right) {
    if (const int difference = effective_score(right) - effective_score(left); difference != 0) {
      best = std::min(best,
                      {*std::min_element(ranks.begin() + begin, ranks.begin() + end), difference});
    }
  });
  return best.second;
}

}  // namespace

void take_capacity(Assignment& work, int node, int resource) {
  for (const auto& [name, value] : work.resource(resource).utilization) {
    const auto found = work.placement.free_capacity[at(node)].find(name);
    if (found != work.placement.free_capacity[at(node)].end()) {
      found->second -= amount(value);
    }
  }
}

void give_back_capacity(Assignment& work, int node, int resource) {
  for (const auto& [name, value] : work.resource(resource).utilization) {
    const auto found = work.placement.free_capacity[at(node)].find(name);
    if (found != work.placement.free_capacity[at(node)].end()) {
      found->second += amount(value);
    }
  }
}

int ban_insufficient_capacity(Assignment& work, int resource) {
  if (work.state.options.placement_strategy == "default") {
    return -1;
  }
  Chain chain(work.state.resources.size());
  add_chain(work, resource, resource, chain);
  Amounts together;
  for (const int each : chain.order) {
    sum_up(work, each, chain, together);
  }
  if (together.empty()) {
    return -1;
  }
  std::vector<int> candidates;
  work.weights(resource).zip(
      work.placement.available, [&](int begin, int end, Weight weight, bool available) {
        for (int node = begin; node < end && available && weight.is_eligible(); ++node) {
          candidates.push_back(node);
        }
      });
  if (std::ranges::any_of(candidates, [&](int node) { return has_room(work, node, together); })) {
    ban_full(work, resource, candidates, together);
    return -1;
  }
  int roomiest = -1;
  for (const int node : candidates) {
    if (roomiest < 0 || compare_capacities(work.placement, node, roomiest) < 0) {
      roomiest = node;
    }
  }
  Amounts alone;
  for (const auto& [name, value] : work.resource(resource).utilization) {
    alone[name] = amount(value);
  }
  ban_full(work, resource, candidates, alone);
  return roomiest;
}

void sort_resources(Assignment& work, std::vector<int>& resources) {
  std::vector<Weights> wishes(work.state.resources.size());
  for (const int resource : resources) {
    PullMode mode;
    mode.follow_primaries = true;
    work.rules.add_colocated_scores(work, resource, -1, nullptr, 1, mode, wishes[at(resource)]);
    wishes[at(resource)].extend(work.node_count(), {});
  }
  const auto worth = Weights::generate(work.node_count(), [&](int node) {
    return Weight{work.late_score(node), true};
  });
  std::vector<int> ranks(work.state.nodes.size());
  int rank = 0;
  for (const int node : sorted_nodes(work.state, work.placement, worth, -1)) {
    ranks[at(node)] = rank++;
  }
  const auto score_on = [&](int resource, int node) {
    return effective_score(wishes[at(resource)][node]);
  };
  sort_like_merge(resources, [&](int a, int b) {
    if (work.priority[at(a)] != work.priority[at(b)]) {
      return work.priority[at(a)] > work.priority[at(b)] ? -1 : 1;
    }
    const int here_a = score_on(a, current_node(work, a));
    const int here_b = score_on(b, current_node(work, b));
    if (here_a != here_b) {
      return here_a > here_b ? -1 : 1;
    }
    return compare_on_best_node(wishes[at(a)], wishes[at(b)], ranks);
  });
}

}  // namespace mainstay::scheduler
