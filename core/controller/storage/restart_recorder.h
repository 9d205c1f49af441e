// SPDX-License-Identifier: Apache-2.0
// Keeps the restart record up to date for the next daemon of this boot.
#pragma once

#include <optional>

#include "core/controller/context/context.h"
#include "core/controller/storage/live_migrations.h"

namespace mainstay::controller {

class RestartRecorder {
 public:
  RestartRecorder(Context& node, LiveMigrations& migrations)
      : node_(node), migrations_(migrations) {}

  /// The next save() compares the record.
  void may_differ() { may_differ_ = true; }
  /// The same after a failed action, with a delay if the record is large.
  void may_differ_after_failure();
  void set_standing(const records::Standing& standing) {
    may_differ_ = may_differ_ || standing != standing_;
    standing_ = standing;
  }
  /// For Timer::late_record.
  void end_delay();
  void save();
  /// Writes the record with all replicated state. The daemon exits afterwards.
  void hand_over(const std::vector<DispatchedAction>& owed);
  const std::optional<RestartRecord>& saved() const { return saved_; }

 private:
  RestartRecord current() const;

  Context& node_;
  LiveMigrations& migrations_;
  std::optional<RestartRecord> saved_;
  records::Standing standing_;
  bool may_differ_ = false;
  bool is_delayed_ = false;  ///< Timer::late_record is armed
};

}  // namespace mainstay::controller
