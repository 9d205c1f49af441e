// SPDX-License-Identifier: Apache-2.0
// Which node is better: the one with the higher score; then (balanced) with more free capacity;
// then with fewer resources; then the one where it runs; then by name. Pacemaker Explained,
// "Placement Strategy".
#include <algorithm>

#include "core/scheduler/place/assignment.h"

namespace mainstay::scheduler {
namespace {

class NodeRanking {
 public:
  struct Comparison {
    NodeCriterion criterion;
    bool is_first_better;
  };

  NodeRanking(const model::ClusterState& state, const Placement& placement, const Weights& weights,
              int current)
      : placement_(placement),
        weights_(weights),
        current_(current),
        balanced_(state.options.placement_strategy == "balanced"),
        minimal_(state.options.placement_strategy == "minimal") {}

  Comparison compare(int a, int b) const {
    if (score(a) != score(b)) {
      return {NodeCriterion::score, score(a) > score(b)};
    }
    return compare_tied(a, b);
  }

  Comparison compare_tied(int a, int b) const {
    if (!minimal_) {
      const int capacity = balanced_ ? compare_capacities(placement_, a, b) : 0;
      if (capacity != 0) {
        return {NodeCriterion::capacity, capacity < 0};
      }
      if (placement_.load[at(a)] != placement_.load[at(b)]) {
        return {NodeCriterion::load, placement_.load[at(a)] < placement_.load[at(b)]};
      }
      if (a != b && (a == current_ || b == current_)) {
        return {NodeCriterion::current, a == current_};
      }
    }
    return {NodeCriterion::name, placement_.name_rank[at(a)] < placement_.name_rank[at(b)]};
  }

  /// Capacities in several dimensions can compare in a cycle.
  bool is_transitive() const { return !balanced_; }

  int score(int node) const {
    return placement_.available[node] ? weights_[node].score : -model::kInfinity;
  }

 private:
  const Placement& placement_;
  const Weights& weights_;
  int current_;
  bool balanced_;
  bool minimal_;
};

}  // namespace

NodeCriterion deciding_criterion(const model::ClusterState& state, const Placement& placement,
                                 const Weights& weights, int current, int a, int b) {
  return NodeRanking(state, placement, weights, current).compare(a, b).criterion;
}

int compare_capacities(const Placement& placement, int a, int b) {
  const auto& left = placement.free_capacity[at(a)];
  const auto& right = placement.free_capacity[at(b)];
  int result = 0;
  const auto compare = [&](int x, int y) { result += x > y ? -1 : (x < y ? 1 : 0); };
  auto other = right.begin();
  for (const auto& [name, value] : left) {
    int theirs = 0;
    for (int order = -1; order < 0 && other != right.end(); ++other) {
      order = other->first.compare(name);
      if (order > 0) {
        break;
      }
      if (order == 0) {
        theirs = other->second;
      } else {
        compare(0, other->second);
      }
    }
    compare(value, theirs);
  }
  for (; other != right.end(); ++other) {
    compare(0, other->second);
  }
  return result;
}

std::vector<int> sorted_nodes(const model::ClusterState& state, const Placement& placement,
                              const Weights& weights, int current) {
  std::vector<int> nodes;
  for (const auto& [begin, end, weight] : weights.runs()) {
    for (int node = begin; node < end && weight.allowed; ++node) {
      nodes.push_back(node);
    }
  }
  const NodeRanking ranking(state, placement, weights, current);
  std::stable_sort(nodes.begin(), nodes.end(),
                   [&](int a, int b) { return ranking.compare(a, b).is_first_better; });
  return nodes;
}

BestNodes best_nodes(const model::ClusterState& state, const Placement& placement,
                     const Weights& weights, int current) {
  const NodeRanking ranking(state, placement, weights, current);
  const Weights effective =
      weights.combined(placement.available, [](Weight weight, bool available) {
        ban_unless(weight, available);
        return weight;
      });
  int highest = -model::kInfinity;
  for (const auto& run : effective.runs()) {
    highest = run.value.allowed ? std::max(highest, run.value.score) : highest;
  }
  BestNodes best;
  const auto beats = [&](int node, int other) {
    return other < 0 || ranking.compare_tied(node, other).is_first_better;
  };
  effective.for_each_node({highest, true}, [&](int node) {
    if (beats(node, best.second)) {
      best = beats(node, best.first) ? BestNodes{node, best.first} : BestNodes{best.first, node};
    }
  });
  // Every sort puts the two nodes first if they beat all others. If not, the algorithm decides.
  bool is_certain = true;
  if (!ranking.is_transitive() && best.second >= 0) {
    effective.for_each_node({highest, true}, [&](int node) {
      is_certain = is_certain &&
                   (node == best.first ||
                    (beats(best.first, node) && (node == best.second || beats(best.second, node))));
    });
  }
  if (is_certain) {
    return best;
  }
  const std::vector<int> nodes = sorted_nodes(state, placement, weights, current);
  return {nodes[0], nodes[1]};
}

}  // namespace mainstay::scheduler
