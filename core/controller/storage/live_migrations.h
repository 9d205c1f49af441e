// SPDX-License-Identifier: Apache-2.0
// This node's record of live migrations outside the replica. It survives a loss of the cluster's
// state, in the restart record and in offers.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "core/controller/context/context.h"

namespace mainstay::controller {

class LiveMigrations {
 public:
  explicit LiveMigrations(const Context& node) : node_(node) {}

  const Migrations& all() const { return all_; }
  /// Resources that a live migration may have brought here; the executor has no record of them.
  const std::set<std::string>& arriving() const { return arriving_; }

  /// For an action that is in flight.
  void note_action(const DispatchedAction& action);
  /// For an action whose result the replica has applied.
  void note_end(const DispatchedAction& ended);
  /// The executor now has the state of the resource.
  void note_settled_here(const std::string& resource);
  void learn(const Migrations& migrations) { all_.insert(migrations.begin(), migrations.end()); }
  void restore(const RestartRecord& record);

  /// Whether the restart record must be written again because of the note_*() calls since.
  bool take_changed() { return std::exchange(has_changed_, false); }

 private:
  const Context& node_;
  Migrations all_;
  std::set<std::string> arriving_;
  bool has_changed_ = false;
};

}  // namespace mainstay::controller
