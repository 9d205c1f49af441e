// SPDX-License-Identifier: Apache-2.0
// Finds the members whose daemon hangs. Each member sends heartbeats, so one that sends nothing is
// stalled. Only the time in which this node's own heartbeats return counts: a pause of corosync or
// of all nodes accuses no member.
#pragma once

#include <cstdint>
#include <map>

#include "core/controller/context/context.h"

namespace mainstay::controller {

class SilentMembers {
 public:
  explicit SilentMembers(Context& node) : node_(node) {}

  /// Call it for each payload of the order.
  void note_message(std::uint32_t from) { silences_.erase(from); }
  /// Sends MemberSilent for each member that has reached the limit.
  void heartbeat_returned();

 private:
  Context& node_;
  std::map<std::uint32_t, Duration> silences_;
  TimePoint last_heartbeat_;
};

}  // namespace mainstay::controller
