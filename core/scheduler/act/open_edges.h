// SPDX-License-Identifier: Apache-2.0
// The edges that an update of an action must examine. The action that ends the work of a collective
// has an edge from each member, and is updated whenever one member changes. Such an edge has no
// further effect until its own member changes again. Private to this directory.
#pragma once

#include <cstddef>
#include <map>
#include <set>

#include "core/scheduler/act/plan.h"

namespace mainstay::scheduler {

class OpenEdges {
 public:
  explicit OpenEdges(const Plan& plan) : plan_(plan) {}

  /// The newest open edge among the first `remaining` edges into `then`, or -1. The caller must
  /// examine it. `remaining` becomes the number of older edges.
  int next(int then, std::size_t& remaining);

 private:
  struct Inputs {
    std::set<std::size_t> open;  ///< positions in Action::before
    std::size_t known = 0;
  };

  bool is_from_member(const Edge& edge) const;
  void reopen_changed();

  const Plan& plan_;
  std::map<int, Inputs> inputs_;                                ///< by action, if it has many
  std::multimap<int, std::pair<Inputs*, std::size_t>> closed_;  ///< by member
  std::size_t seen_changes_ = 0;
};

}  // namespace mainstay::scheduler
