// SPDX-License-Identifier: Apache-2.0
// Whether this node still receives what the cluster orders. It sends a Barrier to itself as a
// heartbeat, and as a barrier after a stall.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/controller/context/context.h"
#include "core/controller/local/attribute_sender.h"

namespace mainstay::controller {

class Contact {
 public:
  Contact(Context& node, Place& place, const AttributeSender& attributes)
      : node_(node), place_(place), attributes_(attributes) {}

  /// Sends a heartbeat, unless one is on its way.
  void beat();
  /// corosync has delivered something of this node, or is not needed any more.
  void note_delivery();
  /// For Timer::heartbeat_overdue.
  void note_silence();
  /// The daemon was stalled. It is behind until its next Barrier has returned.
  void resume();
  /// The Barrier that was to end the stall is void.
  void send_barrier();
  void barrier_returned(std::uint64_t number);
  std::uint64_t next_barrier() const { return echoes_ + 1; }

  /// See Controller::is_in_contact().
  bool is_in_contact(TimePoint now, Duration timeout) const;
  /// No heartbeat has returned for longer than corosync needs to form a ring.
  bool is_stale() const { return stale_; }
  /// For `status`, if is_stale().
  std::string stale_notice() const;

  void check(Invariants& invariants) const;

 private:
  Context& node_;
  Place& place_;
  const AttributeSender& attributes_;
  std::uint64_t echoes_ = 0;           ///< sent so far
  std::uint64_t barrier_ = 0;          ///< the Barrier that ends Place::is_behind()
  std::optional<Now> heartbeat_sent_;  ///< no own message was delivered since then
  bool stale_ = false;
};

}  // namespace mainstay::controller
