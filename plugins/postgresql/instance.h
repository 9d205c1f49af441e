// SPDX-License-Identifier: Apache-2.0
// The actions of the instance on this node.
#pragma once

#include <optional>
#include <string>

#include "plugins/postgresql/follower.h"
#include "plugins/postgresql/launcher.h"
#include "plugins/postgresql/leader.h"
#include "plugins/postgresql/upkeep.h"

namespace mainstay::postgresql {

/// Its members only spare work: every decision follows from the record, the note and the server.
class Instance {
 public:
  /// Whether the cluster has started the instance, or a server runs nevertheless.
  static bool is_active(const Site& site);

  /// Launches nothing, because a failover waits for the start of the failed instance.
  void start(const Site& site);
  /// Takes the next step towards a primary or a streaming replica. It throws only if it cannot
  /// determine the role.
  Condition look(Site& site, bool is_urgent = false);
  Condition promote(Site& site);
  /// Stops the server. The next look launches it as a standby.
  void demote(Site& site);
  void stop(Site& site);

 private:
  /// What is known about one server process.
  struct Running {
    agent::Process postmaster = {};
    std::optional<Session> session = {};
    Pace reconnections = {};
    std::string judged = {};  ///< the inputs of `verdict`
    Verdict verdict = Verdict::run;
    Data data = {};
    bool is_primary = false;
    Upkeep upkeep = {};
    Leader leader = {};
    Follower follower = {};
    Pace tidying = {};
  };

  bool is_in_recovery(const Site& site);
  Verdict judge(const Site& site);
  void look_at_server(Site& site, Condition& condition);
  void look_at_primary(Site& site, Condition& condition);
  void look_at_standby(Site& site, Condition& condition);
  void let_primary_go_first(const Site& site, Condition& condition);
  void tidy(const Site& site, Condition& condition);
  void stop_server(Site& site);

  Running running_;
  Launcher launcher_;
  Clock::time_point head_start_end_ = {};  ///< see let_primary_go_first()
  bool is_newly_promoted_ = false;
};

}  // namespace mainstay::postgresql
