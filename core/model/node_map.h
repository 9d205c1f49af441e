// SPDX-License-Identifier: Apache-2.0
// A value for each node, stored as runs of equal values. A resource treats nearly all nodes of a
// large cluster alike, so the time and memory of an operation do not grow with the cluster.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace mainstay::model {

/// Nodes are indices into ClusterState::nodes. Two maps in one operation must have the same size.
template <typename T>
class NodeMap {
 public:
  /// The nodes from `begin` up to, but excluding, `end`. Adjacent runs have different values.
  struct Run {
    int begin;
    int end;
    T value;
  };

  NodeMap() = default;
  NodeMap(int size, const T& value) { extend(size, value); }

  /// The map of `value_of(node)` for each node.
  template <typename Function>
  static NodeMap generate(int size, const Function& value_of) {
    NodeMap map;
    for (int node = 0; node < size; ++node) {
      map.extend(node + 1, value_of(node));
    }
    return map;
  }

  int size() const { return runs_.empty() ? 0 : runs_.back().end; }
  const std::vector<Run>& runs() const { return runs_; }

  /// T{} for a node outside the map.
  T operator[](int node) const {
    return node < 0 || node >= size() ? T{} : runs_[static_cast<std::size_t>(run_of(node))].value;
  }

  /// Gives `value` to the nodes from size() up to `end`.
  void extend(int end, const T& value) {
    if (end <= size()) {
      return;
    }
    if (!runs_.empty() && runs_.back().value == value) {
      runs_.back().end = end;
    } else {
      runs_.push_back({size(), end, value});
    }
  }

  /// The node must be inside the map.
  void set(int node, const T& value) {
    auto run = runs_.begin() + run_of(node);
    const Run old = *run;
    if (old.value == value) {
      return;
    }
    *run = {node, node + 1, value};
    if (old.end > node + 1) {
      run = runs_.insert(run + 1, {node + 1, old.end, old.value}) - 1;
    } else if (run + 1 != runs_.end() && (run + 1)->value == value) {
      run->end = (run + 1)->end;
      runs_.erase(run + 1);
    }
    if (old.begin < node) {
      runs_.insert(run, {old.begin, node, old.value});
    } else if (run != runs_.begin() && (run - 1)->value == value) {
      (run - 1)->end = run->end;
      runs_.erase(run);
    }
  }

  /// Calls `change(value)`, which may modify the value, for each run.
  template <typename Change>
  void update(const Change& change) {
    std::size_t kept = 0;
    for (Run& run : runs_) {
      change(run.value);
      if (kept > 0 && runs_[kept - 1].value == run.value) {
        runs_[kept - 1].end = run.end;
      } else {
        runs_[kept++] = run;
      }
    }
    runs_.resize(kept);
  }

  /// The same with `change(value, value in other)`.
  template <typename U, typename Change>
  void update(const NodeMap<U>& other, const Change& change) {
    if (other.runs().size() == 1) {
      update([&](T& value) { change(value, other.runs().front().value); });
      return;
    }
    *this = combined(other, [&](T value, const U& theirs) {
      change(value, theirs);
      return value;
    });
  }

  /// The map of `function(value, value in other)`.
  template <typename U, typename Function>
  auto combined(const NodeMap<U>& other, const Function& function) const {
    NodeMap<decltype(function(T{}, U{}))> result;
    result.runs_.reserve(std::max(runs_.size(), other.runs_.size()) + 2);
    zip(other, [&](int /*begin*/, int end, const T& own, const U& theirs) {
      result.extend(end, function(own, theirs));
    });
    return result;
  }

  /// Calls `visit(begin, end, value, value in other)` for each range in which both are constant.
  template <typename U, typename Visit>
  void zip(const NodeMap<U>& other, const Visit& visit) const {
    auto theirs = other.runs_.begin();
    for (auto own = runs_.begin(); own != runs_.end() && theirs != other.runs_.end();) {
      const int end = std::min(own->end, theirs->end);
      visit(std::max(own->begin, theirs->begin), end, own->value, theirs->value);
      own += own->end == end ? 1 : 0;
      theirs += theirs->end == end ? 1 : 0;
    }
  }

  /// The number of nodes whose value satisfies `predicate`.
  template <typename Predicate>
  int count_if(const Predicate& predicate) const {
    int found = 0;
    for (const Run& run : runs_) {
      found += predicate(run.value) ? run.end - run.begin : 0;
    }
    return found;
  }

  bool contains(const T& value) const {
    return std::any_of(runs_.begin(), runs_.end(),
                       [&](const Run& run) { return run.value == value; });
  }

  /// Calls `visit(node)` for each node that has this value.
  template <typename Visit>
  void for_each_node(const T& value, const Visit& visit) const {
    for (const Run& run : runs_) {
      for (int node = run.begin; node < run.end && run.value == value; ++node) {
        visit(node);
      }
    }
  }

 private:
  template <typename>
  friend class NodeMap;

  std::ptrdiff_t run_of(int node) const {
    return std::partition_point(runs_.begin(), runs_.end(),
                                [node](const Run& run) { return run.end <= node; }) -
           runs_.begin();
  }

  std::vector<Run> runs_;
};

using NodeSet = NodeMap<bool>;

}  // namespace mainstay::model
