// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/action_budget.h"

#include <algorithm>
#include <vector>

namespace mainstay::controller {
namespace {

/// The source and the target if the action is a step of a live migration. A connection has no data
/// to transfer.
template <class Action>
std::vector<std::string> nodes_of_migration(const Action& action) {
  std::vector<std::string> nodes;
  if ((action.task == Task::migrate_to || action.task == Task::migrate_from) &&
      !is_of_connection(action)) {
    for (const char* name : {"migrate_source", "migrate_target"}) {
      if (const auto found = action.meta.find(name); found != action.meta.end()) {
        nodes.push_back(found->second);
      }
    }
  }
  return nodes;
}

}  // namespace

ActionBudget::ActionBudget(std::size_t batch_limit, std::size_t node_limit,
                           const InFlight& in_flight, std::size_t migration_limit)
    : all_(batch_limit), node_limit_(node_limit), migration_limit_(migration_limit) {
  for (const auto& [key, action] : in_flight) {
    if (!is_of_connection(action)) {  // Unreachable remote nodes must not delay other recovery.
      all_ -= std::min<std::size_t>(all_, 1);
      ++used_[action.node];
    }
    for (const std::string& node : nodes_of_migration(action)) {
      ++migrations_[node];
    }
  }
}

void ActionBudget::restrict(const std::string& node, std::size_t limit) {
  used_[node] += node_limit_ - std::clamp<std::size_t>(limit, 1, node_limit_);
}

bool ActionBudget::has_room_to_migrate(const model::GraphAction& action) const {
  return migration_limit_ == kNoLimit ||
         std::ranges::all_of(nodes_of_migration(action), [&](const std::string& node) {
           const auto used = migrations_.find(node);
           return used == migrations_.end() || used->second < migration_limit_;
         });
}

bool ActionBudget::on(const std::string& node) const {
  const auto used = used_.find(node);
  return any() && (used == used_.end() || used->second < node_limit_);
}

void ActionBudget::take(const model::GraphAction& action) {
  take(action.node);
  for (const std::string& node : nodes_of_migration(action)) {
    ++migrations_[node];
  }
}

void ActionBudget::take(const std::string& node) {
  --all_;
  ++used_[node];
}

}  // namespace mainstay::controller
