// SPDX-License-Identifier: Apache-2.0
// What every running server needs now and then: access for the other nodes, their slots, and the
// note of its position.
#pragma once

#include <optional>
#include <string>

#include "plugins/postgresql/condition.h"
#include "plugins/postgresql/unlogged_tables.h"

namespace mainstay::postgresql {

/// Belongs to one server process in one role.
class Upkeep {
 public:
  /// Works every 10 s, and when a node has new credentials. Requires Site::may_act().
  void run(Site& site, Session& session, bool is_primary);
  /// Adds the findings of the last run.
  void add_to(Condition& condition) const;

 private:
  struct Positions {
    Position checkpoint = 0;
    Position redo = 0;
    Position end = 0;  ///< of the last record
  };

  void keep_slots(const Site& site, Session& session, Position end) const;

  Pace pace_;
  std::string credentials_;
  /// Of the previous run. They have reached the disk and the replicas since then.
  Positions earlier_;
  std::string access_;
  std::string warning_;
  bool needs_restart_ = false;
  std::optional<bool> has_tls_;
  UnloggedTables unlogged_;
};

}  // namespace mainstay::postgresql
