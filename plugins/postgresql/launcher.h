// SPDX-License-Identifier: Apache-2.0
// Decides what a started instance without a server does next: wait, repair its data, or launch.
#pragma once

#include <utility>

#include "plugins/postgresql/condition.h"

namespace mainstay::postgresql {

class Launcher {
 public:
  /// Requires a record and Site::may_act(). With `is_urgent`, it does not delay the launch.
  void look(Site& site, bool is_urgent, Condition& condition);

  /// A server that has just stopped would only compete with the promotion of another one.
  void make_way() { stopped_ = Clock::now(); }

 private:
  void repair(Site& site, Verdict verdict, Condition& condition);
  bool must_wait(Site& site, Condition& condition);
  bool awaits_promotion(const Site& site, const Data& data);

  Clock::time_point stopped_;
  Steadiness since_failure_;
  int failed_repairs_ = 0;
  /// The checkpoint of closed data that was searched for unlogged tables, and the result
  std::pair<Position, bool> unlogged_;
};

/// Why data with a verdict that requires an administrator is not used, and the remedy.
std::string explain(const Site& site, Verdict verdict, const Data& data);

/// The server's crashes since it last worked. The count lasts until the next boot.
void count_crash(const Site& site);
void forget_crashes(const Site& site);

/// After the server has stopped: keeps every later start from accepting writes.
void retire(Site& site);

}  // namespace mainstay::postgresql
