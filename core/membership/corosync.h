// SPDX-License-Identifier: Apache-2.0
// Membership by corosync: CPG for ordered messages and members, quorum for quorum, cmap for names.
#pragma once

#include <memory>
#include <string>

#include "core/membership/membership.h"
#include "core/os/system.h"

namespace mainstay::membership {

/// Views stand in the order of messages where CPG's change stood, and only when quorum speaks of
/// the same ring; a change of quorum or of the nodelist alone gives a view with the same ring_seq.
///
/// corosync not there, stopped or restarted: tries again for ever, first after 100 ms, then twice
/// as long each time up to 1 s. What was queued for the lost history is dropped with it, and
/// broadcast() says Errc::unavailable until the next view.
///
/// mainstay-corosync hung or crashed: it is replaced, and broadcasts are dropped meanwhile. The
/// listener gets on_disconnected() only just before the next view, or when corosync turns out to be
/// down, because that call starts the deadline for stopping all local resources.
///
/// A second daemon of the same host in the group: the one that came later leaves and tries again.
///
/// Nothing blocks, whatever corosync does: only the process that it starts speaks with corosync.
class CorosyncMembership final : public Membership {
 public:
  /// `program` is mainstay-corosync.
  CorosyncMembership(os::System system, std::string program);
  /// Ends the connection at once; leave() before it for an orderly departure.
  ~CorosyncMembership() override;
  CorosyncMembership(const CorosyncMembership&) = delete;
  CorosyncMembership& operator=(const CorosyncMembership&) = delete;

  Status join(Listener& listener) override;
  Status broadcast(std::string payload) override;
  bool congested() const override;
  bool is_device_silent() const override;
  /// Sends what is queued first, for at most two seconds; no callback comes after this call.
  void leave() override;
  /// Known from the first view on; before, the id is 0.
  model::Node self() const override;

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace mainstay::membership
