// SPDX-License-Identifier: Apache-2.0
#include "core/controller/storage/restart_recorder.h"

#include <algorithm>
#include <utility>

#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/cib/shutdown_locks.h"
#include "core/cib/tickets.h"
#include "core/controller/wire/codec.h"

namespace mainstay::controller {

/// Thousands of simultaneous failures must not each write all fail counts. A crash may then lose
/// the counts of the last second.
void RestartRecorder::may_differ_after_failure() {
  constexpr std::size_t kManyAttributes = 200;
  if (!saved_ || saved_->attributes.size() < kManyAttributes) {
    may_differ_ = true;
  } else if (!std::exchange(is_delayed_, true)) {
    node_.arm(Timer::late_record, std::chrono::seconds(1));
  }
}

void RestartRecorder::end_delay() {
  is_delayed_ = false;
  may_differ_ = true;
}

void RestartRecorder::save() {
  may_differ_ = migrations_.take_changed() || may_differ_;
  if (!node_.is<InCluster>() || !node_.synced() || !std::exchange(may_differ_, false)) {
    return;
  }
  if (RestartRecord record = current(); record != saved_) {
    node_.emit(SaveRestartRecord{encode(record)});
    saved_ = std::move(record);
  }
}

void RestartRecorder::hand_over(const std::vector<DispatchedAction>& owed) {
  constexpr std::size_t kMaxSnapshot = 200UL << 20U;
  const auto* cluster = node_.place().in<InCluster>();
  may_differ_ = true;
  if (cluster == nullptr || node_.place().is_behind() || cluster->configuration_from != 0) {
    return;
  }
  RestartRecord record = *(saved_ = current());
  record.state = {.snapshot = node_.replica().encode(),
                  .configuration = stored_identity(node_.replica()),
                  .owed = encode_cbor(owed),
                  .written_at = node_.now().steady.time_since_epoch()};
  if (record.state.snapshot.size() > kMaxSnapshot) {
    saved_.reset();
    return;
  }
  Resumable& resumable = record.resumable.emplace(
      Resumable{.position = node_.replica().position(), .knows_all = cluster->knows_all});
  for (const auto& [id, member] : node_.nodes().lost()) {
    resumable.sessions[id] = member.session;
  }
  for (const auto& [id, member] : node_.nodes().members()) {
    if (!member.leaving) {
      resumable.sessions[id] = member.session;
      resumable.members.insert(id);
    }
  }
  node_.emit(SaveRestartRecord{encode(record)});
}

RestartRecord RestartRecorder::current() const {
  RestartRecord record{.attributes = cib::transient_attributes(node_.cib(), node_.self().name),
                       .fenced = node_.nodes().fenced(),
                       .arriving = migrations_.arriving(),
                       .migrations = migrations_.all(),
                       .ring = node_.view().ring_seq,
                       .standing = standing_};
  for (const std::uint32_t id : node_.nodes().down()) {
    if (!lists_host(node_.view().hosts, id) &&
        !cib::may_run_resources(node_.cib(), node_.name_of(id))) {
      record.down.insert(id);
    }
  }
  if (node_.view().hosts.size() == 1) {
    record.tickets = cib::tickets_text(node_.cib());
    record.idle_remotes = node_.remotes().idle();
  } else {
    record.shared_idle_remotes = {static_cast<std::uint32_t>(node_.view().hosts.size()),
                                  node_.remotes().idle()};
  }
  for (const auto& [target, reboot] : node_.fencings().power_ons()) {
    // The successor repeats an "on" whose result is unknown.
    std::erase_if(record.power_ons.emplace_back(reboot).attempts,
                  [](const auto& attempt) { return attempt.outcome == fencing::Outcome::running; });
  }
  record.node = node_.self();
  record.session = node_.session();
  record.failures = cib::counted_failures(node_.cib(), node_.self().name);
  record.remote_failures = node_.remotes().failures();
  record.shutdown_locks = cib::shutdown_locks_text(node_.cib());
  return record;
}

}  // namespace mainstay::controller
