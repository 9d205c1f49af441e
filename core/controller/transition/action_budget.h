// SPDX-License-Identifier: Apache-2.0
// How many more actions may be in flight: in all, and per node.
#pragma once

#include <limits>
#include <map>
#include <string>

#include "core/controller/replica/actions.h"
#include "core/controller/transition/quick_actions.h"
#include "core/model/transition_graph.h"

namespace mainstay::controller {

class ActionBudget {
 public:
  static constexpr std::size_t kNoLimit = std::numeric_limits<std::size_t>::max();

  /// `migration_limit` is for each node. A live migration counts on its source and its target.
  /// An action in `quick` counts as an eighth. `quick` may be null, and outlives the budget.
  ActionBudget(std::size_t batch_limit, std::size_t node_limit, const InFlight& in_flight,
               std::size_t migration_limit = kNoLimit, const QuickActions* quick = nullptr);
  /// Lowers the limit of one node.
  void restrict(const std::string& node, std::size_t limit);
  bool any() const { return all_ > 0; }
  bool on(const std::string& node) const;
  bool has_room_to_migrate(const model::GraphAction& action) const;
  void take(const model::GraphAction& action);
  /// For an action that is not a live migration.
  void take(const std::string& node);

 private:
  template <class Action>
  std::size_t weight_of(const Action& action) const;
  void take(const std::string& node, std::size_t weight);

  const QuickActions* quick_;
  std::size_t all_;  ///< This, `node_limit_` and `used_` are in eighths.
  std::size_t node_limit_;
  std::size_t migration_limit_;
  std::map<std::string, std::size_t> used_;
  std::map<std::string, std::size_t> migrations_;
};

}  // namespace mainstay::controller
