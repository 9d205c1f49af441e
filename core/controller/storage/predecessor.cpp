// SPDX-License-Identifier: Apache-2.0
#include "core/controller/storage/predecessor.h"

#include <algorithm>

#include "core/cib/history.h"
#include "core/controller/context/timeouts.h"
#include "core/controller/wire/codec.h"
#include "core/fencing/device.h"

namespace mainstay::controller {

void Predecessor::take_over(RestartRecord record, WallTime saved) {
  record.arriving.clear();  // LiveMigrations has these two.
  record.migrations.clear();
  idle_remotes_ = std::exchange(record.shared_idle_remotes, {});
  idle_remotes_ring_ = record.ring;
  state_ = std::exchange(record.state, {});
  // The stored configuration may have been replaced while no daemon ran.
  if (!supports(level_, Feature::resumed_state) ||
      state_.configuration != node_.replica().configurations().digest()) {
    record.resumable.reset();
  }
  record_ = std::move(record);
  saved_ = saved;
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
  if (!record_ || !supports(level_, Feature::seamless_restart)) {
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

/// Empty if the members of the last round restore the attributes from this node's offer.
std::map<std::string, std::string> Predecessor::attributes_to_restore(const Levels& levels) const {
  const auto restores = [](const auto& member) {
    return supports(member.second, Feature::seamless_restart);
  };
  if (!record_to_offer() || std::ranges::all_of(levels, restores)) {
    return {};
  }
  std::map<std::string, std::string> recorded = record_->attributes;
  std::erase_if(recorded, [this](const auto& attribute) {
    const auto& [name, value] = attribute;
    return name == "shutdown" || name == fencing::kWatchdogAttribute ||
           (attributes_.contains(name) && attributes_.value(name) != value);
  });
  return recorded;
}

/// The DC schedules immediately after the round, so this does not wait for the snapshot.
void Predecessor::restore_attributes(const Levels& levels) {
  for (const auto& [name, value] : attributes_to_restore(levels)) {
    node_.send(NodeAttribute{node_.self().name, name, value});
  }
}

/// Only the snapshot shows that this node was fenced. The attributes are then withdrawn before its
/// first probe. Otherwise they become its own, which it sends again after every later join.
void Predecessor::adopt_attributes(const Levels& levels) {
  if (!record_to_offer()) {
    return;
  }
  const auto is_later_fencing = [this](const fencing::PastFencing& past) {
    return past.target == node_.self().name && past.succeeded && past.action != "on" &&
           past.ended >= saved_;
  };
  const bool was_fenced = std::ranges::any_of(node_.fencings().past(), is_later_fencing);
  const auto adopt = [this](const std::string& name, const std::optional<std::string>& value) {
    if (!is_cluster_maintained(name) && !attributes_.contains(name)) {
      attributes_.adopt(name, value, false);
    }
  };
  for (const auto& [name, value] : attributes_to_restore(levels)) {
    if (!was_fenced) {
      adopt(name, value);
    } else if (!attributes_.contains(name)) {
      node_.send(NodeAttribute{node_.self().name, name, std::nullopt});
    }
  }
  if (node_.supports(Feature::seamless_restart)) {
    for (const auto& [name, value] : cib::transient_attributes(node_.cib(), node_.self().name)) {
      adopt(name, node_.attributes().latest(node_.self().name, name));
    }
  }
}

void Predecessor::complete(const Levels& levels) {
  adopt_attributes(levels);
  record_.reset();
  state_ = {};
  started_.clear();
}

}  // namespace mainstay::controller
