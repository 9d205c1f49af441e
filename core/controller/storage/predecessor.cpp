// SPDX-License-Identifier: Apache-2.0
#include "core/controller/storage/predecessor.h"

#include <utility>

#include "core/cib/history.h"
#include "core/controller/context/timeouts.h"
#include "core/controller/wire/codec.h"

namespace mainstay::controller {

void Predecessor::take_over(RestartRecord record) {
  record.arriving.clear();  // LiveMigrations has these two.
  record.migrations.clear();
  idle_remotes_ = std::exchange(record.shared_idle_remotes, {});
  idle_remotes_ring_ = record.ring;
  state_ = std::exchange(record.state, {});
  // The stored configuration may have been replaced while no daemon ran.
  if (state_.configuration != stored_identity(node_.replica())) {
    record.resumable.reset();
  }
  record_ = std::move(record);
}

Result<Predecessor::Resumed> Predecessor::take_state() {
  if (record_) {
    record_->resumable.reset();
  }
  const SavedState state = std::exchange(state_, {});
  Result<Replica> replica = Replica::decode(state.snapshot);
  auto owed = decode_cbor<std::vector<DispatchedAction>>(state.owed);
  if (!replica || !owed) {
    return replica ? owed.error() : replica.error();
  }
  return Resumed{std::move(*replica), std::move(*owed)};
}

/// A daemon that starts on another host waits this long for this one before it acts.
bool Predecessor::is_state_recent() const {
  return node_.view().hosts.size() == 1 ||
         node_.now().steady < TimePoint(state_.written_at) + lost_daemon_timeout(node_.cib());
}

IdleRemotes Predecessor::idle_remotes_to_offer() const {
  return idle_remotes_ring_ == node_.view().ring_seq ? idle_remotes_ : IdleRemotes{};
}

std::optional<RestartRecord> Predecessor::record_to_offer() const {
  if (!record_) {
    return std::nullopt;
  }
  if (record_->ring != node_.view().ring_seq) {
    return RestartRecord{.attributes = record_->attributes,
                         .fenced = record_->fenced,
                         .session = record_->session,
                         .failures = record_->failures,
                         .remote_failures = record_->remote_failures,
                         .shutdown_locks = record_->shutdown_locks};
  }
  RestartRecord record = *record_;
  if (!is_state_recent()) {
    record.resumable.reset();
  }
  return record;
}

/// The cluster has restored the attributes from the offer. They become this node's own, which it
/// sends again after every later join.
void Predecessor::adopt_attributes() {
  for (const auto& [name, value] : cib::transient_attributes(node_.cib(), node_.self().name)) {
    if (!is_cluster_maintained(name) && !attributes_.contains(name)) {
      attributes_.adopt(name, node_.attributes().latest(node_.self().name, name), false);
    }
  }
}

void Predecessor::complete() {
  if (record_) {
    adopt_attributes();
  }
  record_.reset();
  state_ = {};
  started_.clear();
}

}  // namespace mainstay::controller
