// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/action_budget.h"

#include <algorithm>
#include <vector>

namespace mainstay::controller {
namespace {

constexpr std::size_t kWhole = 8;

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

template <class Action>
std::size_t ActionBudget::weight_of(const Action& action) const {
  return quick_ != nullptr && quick_->contains(action) ? 1 : kWhole;
}

ActionBudget::ActionBudget(std::size_t batch_limit, std::size_t node_limit,
                           const InFlight& in_flight, std::size_t migration_limit,
                           const QuickActions* quick)
    : quick_(quick),
      all_(kWhole * batch_limit),
      node_limit_(kWhole * node_limit),
      migration_limit_(migration_limit) {
  for (const auto& [key, action] : in_flight) {
    // Unreachable remote nodes must not delay other recovery.
    if (!is_of_connection(action) && !awaits_start(action, in_flight)) {
      take(action.node, weight_of(action));
    }
    for (const std::string& node : nodes_of_migration(action)) {
      ++migrations_[node];
    }
  }
}

void ActionBudget::restrict(const std::string& node, std::size_t limit) {
  used_[node] += node_limit_ - kWhole * std::clamp<std::size_t>(limit, 1, node_limit_ / kWhole);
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
  take(action.node, weight_of(action));
  for (const std::string& node : nodes_of_migration(action)) {
    ++migrations_[node];
  }
}

void ActionBudget::take(const std::string& node) {
  take(node, kWhole);
}

void ActionBudget::take(const std::string& node, std::size_t weight) {
  all_ -= std::min(all_, weight);
  used_[node] += weight;
}

}  // namespace mainstay::controller
