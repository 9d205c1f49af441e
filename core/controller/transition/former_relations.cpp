// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/former_relations.h"

#include <algorithm>
#include <set>

namespace mainstay::controller {

FormerRelations::Snapshot FormerRelations::before_change(const cib::Document& document,
                                                         const InFlight& in_flight) {
  const bool is_needed = std::ranges::any_of(
      in_flight, [](const auto& entry) { return is_orderable(entry.second.task); });
  return is_needed ? std::make_shared<const cib::Relations>(document) : nullptr;
}

void FormerRelations::after_change(const Snapshot& before, const cib::Document& document,
                                   const InFlight& in_flight,
                                   const std::vector<DispatchedAction>& owed) {
  std::set<std::string> owed_keys;
  for (const DispatchedAction& notification : owed) {
    owed_keys.insert(notification.key);
  }
  std::erase_if(by_key_, [&](const auto& entry) {
    return !in_flight.contains(entry.first) && !owed_keys.contains(entry.first);
  });
  if (!before || *before == cib::Relations(document)) {
    return;
  }
  for (const auto& [key, action] : in_flight) {
    if (is_orderable(action.task)) {
      by_key_.try_emplace(key, before);
    }
  }
  for (const std::string& key : owed_keys) {
    by_key_.try_emplace(key, before);
  }
}

FormerRelations::Snapshot FormerRelations::of(const std::string& key) const {
  const auto found = by_key_.find(key);
  return found == by_key_.end() ? nullptr : found->second;
}

}  // namespace mainstay::controller
