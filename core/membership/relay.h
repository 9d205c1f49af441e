// SPDX-License-Identifier: Apache-2.0
// The logic of mainstay-corosync: it relays between the daemon's frames and a connection to
// corosync. No clock and no I/O.
#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "core/membership/connection.h"
#include "core/membership/corosync_frames.h"

namespace mainstay::membership {

/// After an error, or when has_left(), the process must end.
class Relay {
 public:
  /// The sources from which the process can read.
  struct Sources {
    bool daemon = false;
    bool cpg = false;
    bool quorum = false;
    bool configuration = false;
  };
  using Sender = std::function<void(const Frame& frame)>;

  /// The link outlives the relay. `send` writes a frame to the daemon.
  Relay(Link& link, Sender send);

  Status begin(TimePoint now) { return connection_.begin(now); }
  /// Call turn() when one of these sources has data, and at wakes_at().
  Sources awaited() const;
  std::optional<TimePoint> wakes_at() const { return connection_.wakes_at(); }
  /// `from_daemon` is what the caller has read if `ready.daemon` is set.
  Status turn(Sources ready, std::string_view from_daemon, TimePoint now);
  bool has_left() const { return connection_.left(); }

 private:
  Status take_frames(TimePoint now);

  Sender send_;
  Connection connection_;
  FrameReader frames_;
  TimePoint next_ping_;
  bool is_leaving_ = false;
};

}  // namespace mainstay::membership
