// SPDX-License-Identifier: Apache-2.0
// The result of one look at an instance, and how the cluster learns of it.
#pragma once

#include <optional>
#include <string>

#include "plugins/postgresql/site.h"

namespace mainstay::postgresql {

struct Condition {
  Phase phase = Phase::starting;
  std::string summary = {};
  std::string notice = {};   ///< what an administrator should know, if it lasts
  std::string failure = {};  ///< why the monitor fails

  std::optional<int> score = {};  ///< nothing forbids a promotion
  bool keeps_score = false;       ///< the look was incomplete, so the last score stays
  bool is_busy = false;           ///< another look should follow at once

  bool is_recorded = false;          ///< a primary that the record names
  std::string access = {};           ///< see Report
  std::optional<bool> has_tls = {};  ///< nothing: the server was not asked
  std::string unlogged_tables = {};
  Timeline timeline = 0;
  std::optional<std::uint64_t> lag = {};
  std::optional<int> progress = {};
  bool needs_restart = false;  ///< for a changed setting
};

/// Sets the promotion score, and shares the report.
void announce(const Site& site, const Condition& condition);

/// Sets the details that `status` shows.
void describe(const Site& site, const Condition& condition);

/// Measures how long a value has stayed the same.
class Steadiness {
 public:
  Milliseconds observe(const std::string& value) {
    if (value != value_) {
      value_ = value;
      since_ = Clock::now();
    }
    return std::chrono::duration_cast<Milliseconds>(Clock::now() - since_);
  }

 private:
  std::optional<std::string> value_;
  Clock::time_point since_;
};

/// Limits how often something is done.
class Pace {
 public:
  bool is_due(Milliseconds period) {
    const bool is_due = !last_ || Clock::now() - *last_ >= period;
    last_ = is_due ? Clock::now() : last_;
    return is_due;
  }

 private:
  std::optional<Clock::time_point> last_;
};

}  // namespace mainstay::postgresql
