// SPDX-License-Identifier: Apache-2.0
#include "core/controller/storage/live_migrations.h"

#include <algorithm>

namespace mainstay::controller {

void LiveMigrations::note_action(const DispatchedAction& action) {
  if (is_of_connection(action)) {
    return;
  }
  if (migration_target(action) == node_.self().name) {
    arriving_.insert(action.resource);
    has_changed_ = true;
  }
  if (action.task == Task::migrate_to) {
    std::erase_if(all_, [&](const Migration& old) { return old.resource == action.resource; });
    all_.insert({action.resource, action.node, migration_target(action)});
    has_changed_ = true;
  }
}

/// The plan orders the target's actions after the end of the migration. Only a probe that was
/// already in flight can end before it.
void LiveMigrations::note_end(const DispatchedAction& ended) {
  const auto is_migration = [&](const auto& entry) {
    return entry.second.task == Task::migrate_to && entry.second.resource == ended.resource;
  };
  if (ended.interval == Duration{0} && ended.task != Task::notify &&
      std::ranges::count(all_, ended.resource, &Migration::resource) > 0 &&
      std::ranges::none_of(node_.in_flight(), is_migration)) {
    all_ = after_result(all_, ended.resource, ended.node);
    has_changed_ = true;
  }
}

void LiveMigrations::note_settled_here(const std::string& resource) {
  has_changed_ = arriving_.erase(resource) > 0 || has_changed_;
}

void LiveMigrations::restore(const RestartRecord& record) {
  arriving_ = record.arriving;
  learn(record.migrations);
}

}  // namespace mainstay::controller
