// SPDX-License-Identifier: Apache-2.0
// The shared context of a controller's parts: this node, the time, the view and the replica to
// read, and the means to send messages and emit effects. A part that changes the Place or the
// Replica gets that object as well.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/context/effect.h"
#include "core/controller/context/peer_clocks.h"
#include "core/controller/context/place.h"
#include "core/controller/replica/replica.h"
#include "core/controller/wire/transport.h"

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
  batch,
  late_record,
  setbacks,
  attribute_answer,
  witness,
  restart_pause,
  record_store,
  device_check
};

class Context {
 public:
  /// The arguments outlive it.
  Context(const Place& place, const Replica& replica, Transport& transport)
      : place_(place), replica_(replica), transport_(transport) {}

  /// These two frame the handling of one event.
  void begin(Now now) { now_ = now; }
  std::vector<Effect> take_effects() { return std::exchange(out_, {}); }

  const Now& now() const { return now_; }
  const Place& place() const { return place_; }
  const model::Node& self() const { return place_.self(); }
  const model::View& view() const { return place_.view(); }
  const std::string& session() const { return place_.session(); }
  template <class Kind>
  bool is() const {
    return place_.in<Kind>() != nullptr;
  }
  bool synced() const { return place_.synced(); }
  bool is_dc() const;
  /// Whether the DC has reported that the current state requires no action.
  bool is_idle() const;

  const Replica& replica() const { return replica_; }
  const cib::Document& cib() const { return replica_.document(); }
  /// At this node's time.
  cib::Settings settings() const { return {cib(), now_.local()}; }
  /// The same, but as the replicas of this protocol level read it, because they act on it too.
  bool is_in_maintenance(const std::string& node) const {
    return replica_.settings_at(now_.local()).is_in_maintenance(node);
  }
  bool supports(Feature feature) const { return replica_.supports(feature); }
  const ClusterNodes& nodes() const { return replica_.nodes(); }
  const Attributes& attributes() const { return replica_.attributes(); }
  const FencingRecords& fencings() const { return replica_.fencings(); }
  const RemoteNodes& remotes() const { return replica_.remotes(); }
  const InFlight& in_flight() const { return replica_.in_flight(); }

  PeerClocks& clocks() { return clocks_; }
  const PeerClocks& clocks() const { return clocks_; }

  /// Queues a message for all members. `lasting`: see Transport::send().
  void send(Message message, bool lasting = true);
  /// The same for a change of the CIB that no client has requested.
  void send_edit(cib::Change change);
  /// The same for a message that may wait so long for others to share its payload. Each payload
  /// makes corosync pass its token around the ring 30 times, whatever its size.
  void send_within(Message message, Duration patience);
  /// Whether a message of send_within() is waiting.
  bool holds_messages() const { return transport_.holds_batch(); }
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

 private:
  Envelope envelope_of(Message message) const;
  std::optional<std::string> packed(const Envelope& envelope) const;

  const Place& place_;
  const Replica& replica_;
  Transport& transport_;
  Now now_{};
  TimePoint batch_due_{};  ///< while holds_messages()
  std::vector<Effect> out_;
  PeerClocks clocks_;
};

}  // namespace mainstay::controller
