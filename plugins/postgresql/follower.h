// SPDX-License-Identifier: Apache-2.0
// Keeps the running standby streaming from the primary, and decides whether it may be promoted.
#pragma once

#include <optional>
#include <string>

#include "plugins/postgresql/condition.h"

namespace mainstay::postgresql {

/// Belongs to one server process. It may stop that server, after noting the required repair.
class Follower {
 public:
  /// These require a record, and data with Verdict::run. They only observe unless Site::may_act().
  void look(Site& site, Session& session, Condition& condition);
  /// For a server that accepts no connections yet.
  void look_from_outside(Site& site, Condition& condition);

 private:
  struct Replay {
    bool is_idle = false;  ///< it waits for more WAL
    bool is_paused = false;
    Position received = 0;
    Position replayed = 0;
    bool has_receiver = false;
    bool is_streaming = false;
    Position offered = 0;  ///< the primary's position, as far as it is known
    Timeline timeline = 0;
    std::string source;  ///< primary_conninfo
    std::string list;
  };

  static Replay observe(const Site& site, Session& session);
  void attach(Site& site, Session& session, const Replay& replay, const std::string& primary);
  void prove(Site& site, const Replay& replay, const std::string& primary);
  void advance(Site& site, Session& session, const Replay& replay, Condition& condition);

  /// The server has replayed what the primary had when it was attached. Only that shows that its
  /// data fits: a diverged server can receive WAL too.
  std::optional<bool> is_proven_;
  std::optional<Upstream> upstream_;
  Pace contacts_;
  Steadiness standstill_;
  Pace lag_updates_;
  std::uint64_t lag_ = 0;
};

/// Notes that the data is going to follow the recorded promotion, and returns the settings for it.
Settings prepare_to_follow(Site& site, const std::string& primary);

/// Whether the data needs the primary's WAL to become consistent.
bool is_recovering(const Note& note);

}  // namespace mainstay::postgresql
