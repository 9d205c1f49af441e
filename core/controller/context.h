// SPDX-License-Identifier: Apache-2.0
// What the parts of a controller share: this node, the time, the view and the replica to read, and
// the means to send messages and emit effects. Only Controller::State changes the shared state.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/effect.h"
#include "core/controller/peer_clocks.h"
#include "core/controller/phase.h"
#include "core/controller/replica.h"
#include "core/controller/transport.h"

namespace mainstay::controller {

/// The controller's own timers. LocalOperations uses the ids from its kFirstTimer on.
enum Timer : std::uint64_t {
  plan_timer = 1,
  recheck,
  sync_watch,
  escalation,
  deadline,
  store,
  attributes,
  listen,
  lost_daemon,
  silent_host,
  outage,
  departure,
  fence_delay,
  fence_deadline,
  fence_retry,
  dampening,
  store_watch,
  answer_deadline,
  heartbeat_overdue,
  remote_review,
  remote_deadline,
  remote_heartbeat,
  result_batch,
  late_record
};

class Context {
 public:
  Context(model::Node self, Replica stored)
      : self_(std::move(self)), transport_(self_.id), replica_(std::move(stored)) {}

  const model::Node& self() const { return self_; }
  const Now& now() const { return now_; }
  const model::View& view() const { return view_; }
  const Replica& replica() const { return replica_; }
  const cib::Document& cib() const { return replica_.document(); }
  const std::string& session() const { return session_; }
  const Migrations& migrations() const { return migrations_; }

  /// Queues a message for all members. `lasting`: see Transport::send().
  void send(Message message, bool lasting = true);
  /// The same for a result. If many other results of this node are `outstanding`, a good one waits
  /// for them, at most until Timer::result_batch.
  void send_result(OperationResult result, std::size_t outstanding);
  void emit(std::vector<Effect> effects);
  /// The Effect is made in its place.
  template <class Kind>
  void emit(Kind effect) {
    out_.emplace_back(std::move(effect));
  }
  void note(LogLevel level, const char* event, std::string message, LogFields fields = {});
  void arm(Timer timer, Duration delay) { emit(ArmTimer{timer, now_.steady + delay}); }

  /// Empty if the node's name is not known yet.
  std::string known_name(std::uint32_t id) const;
  /// The same, or "node<id>".
  std::string name_of(std::uint32_t id) const;

 protected:
  model::Node self_;
  Now now_{};
  std::vector<Effect> out_;
  Transport transport_;
  Replica replica_;
  Phase phase_;
  model::View view_;  ///< the last one; it has no nodes while corosync is not connected
  std::string session_;
  PeerClocks clocks_;
  Migrations migrations_;

 private:
  Envelope envelope_of(Message message) const;
  bool may_pack() const;
};

}  // namespace mainstay::controller
