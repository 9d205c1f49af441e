// SPDX-License-Identifier: Apache-2.0
// The differences between a cluster node and a remote node.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "core/base/invariants.h"
#include "core/controller/context/effect.h"
#include "core/controller/context/event.h"
#include "core/node/clients.h"

namespace mainstay::node {

/// A role owns the node's state machine. Node calls these functions, except for the first two.
class Role {
 public:
  virtual ~Role() = default;

  /// Each request gets one Clients::answer(), unless its client goes away first.
  virtual void on_request(std::uint64_t id, ipc::Request&& request, const Peer& peer) = 0;
  virtual void on_client_gone(std::uint64_t id) = 0;

  /// The watchdog is open by then. An error ends the daemon.
  virtual Status start() = 0;
  virtual std::vector<controller::Effect> decide(const controller::Event& event, Now now) = 0;
  /// Receives the effects that Node does not perform itself.
  virtual void perform(controller::Effect& effect) = 0;
  /// All effects of an event were performed.
  virtual void after_event() = 0;

  /// Whether the last report of quorum, or of a session, still justifies feeding the watchdog.
  virtual bool is_in_contact() const = 0;
  /// Whether the cluster would wait for the next daemon while the resources keep running.
  virtual bool may_restart() const = 0;
  /// Whether the other members would refuse a daemon of the previous release.
  virtual bool requires_this_release() const { return false; }
  /// Whether the next daemon would have to wait for a slow disk before it could start.
  virtual bool awaits_disk() const { return false; }
  /// Whether the cluster still lacks the result of a change on this node.
  virtual bool owes_results() const = 0;
  /// Whether the watchdog must stay armed after this daemon has exited.
  virtual bool needs_watchdog() const = 0;
  /// If it is false, the service manager restarts the daemon.
  virtual bool is_healthy() const { return true; }

  /// Checks the invariants of the state machine, between two events.
  virtual void check(Invariants& invariants) = 0;

  /// Every few seconds.
  virtual void on_beat() {}
  /// Precedes the action's OperationFinished. `note` is ActionOutcome::note.
  virtual void on_agent_note(const std::string& /*resource*/, const std::string& /*note*/) {}
  /// Precedes ShutdownRequested.
  virtual void on_shutdown() = 0;
  /// The daemon is about to exit, and handles no further event.
  virtual void on_exit() {}
  /// Follows on_exit() in a shutdown, because the operating system may end all processes next.
  /// Calls `done` when the role's child processes have finished, within a time limit.
  virtual void await_children(const std::function<void()>& done) { done(); }
};

}  // namespace mainstay::node
