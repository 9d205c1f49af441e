// SPDX-License-Identifier: Apache-2.0
// What this node writes down: the configuration on disk, and the record for its successor. Changes
// of clients are answered here, once durability.h has decided.
#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/cib/accepted.h"
#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/cib/tickets.h"
#include "core/controller/controller_state.h"

namespace mainstay::controller {
namespace {

constexpr Duration kStoreRetry{10'000};
constexpr Duration kSlowDisk{5'000};

}  // namespace

/// Nothing is written while it is open whose state is the cluster's, and whether that has quorum.
void Controller::State::store_configuration() {
  if (!is<InCluster>() || !synced() || replica_.facts().dc == 0 || store_lost_ || storing_ ||
      disk_copy() == on_disk_) {
    return;
  }
  storing_ = cib().version();
  storing_copy_ = disk_copy();
  storing_session_ = session_;
  emit(StoreCib{*storing_, cib::with_accepted(cib().configuration_text(), replica_.accepted()),
                storing_copy_.digest});
  if (!std::exchange(watching_disks_, true)) {
    watched_version_ = *storing_;
    arm(store_watch, kSlowDisk);
  }
}

void Controller::State::on(const CibStored& event) {
  if (!storing_ || event.version < *storing_) {
    return;
  }
  const cib::Version version = *std::exchange(storing_, std::nullopt);
  // After a join round, the write may be that of a configuration that lost.
  const bool is_current = synced() && storing_session_ == session_;
  on_disk_ = is_current && !event.error ? storing_copy_ : DiskCopy{};
  if (!is_current) {
    return;
  }
  not_stored_ = event.error ? event.error->context : "";
  report_disk({.version = version, .ring = storing_copy_.accepted.ring, .error = not_stored_});
  if (event.error) {
    note(LogLevel::error, "store_failed", "cannot write the configuration to disk; retrying",
         {{"reason", not_stored_}});
    storing_ = version;  // nothing else is written until the retry
    arm(store, kStoreRetry);
  }
}

/// Members of 0.2.0 would count the report of a failure as a copy.
void Controller::State::report_disk(Stored report) {
  disks_.note(self_.id, report);
  const Feature needed = report.error.empty() ? Feature::store_reports : Feature::store_failures;
  if (replica_.supports(needed) && view_.members.size() > 1) {
    send(std::move(report));
  }
}

void Controller::State::act(std::uint32_t from, WallTime, const Stored& message) {
  if (from != self_.id) {
    disks_.note(from, message);
  }
}

void Controller::State::answer_stored_changes() {
  if (!lagging_.empty()) {
    lagging_ = disks_.lagging(watched_version_, self_.id, replica_);
  }
  if (clients_.size() == 0) {
    return;
  }
  emit(clients_.answer_stored(
      [this](const cib::Version& version) {
        return synced() ? disks_.assess(version, self_.id, view_, replica_)
                        : Durability{.reason = "the nodes have not finished joining"};
      },
      now_.steady));
  const std::optional<TimePoint> next = clients_.next_deadline();
  if (next && next != answer_deadline_) {
    emit(ArmTimer{answer_deadline, *next});
  }
  answer_deadline_ = next;
}

/// Names the members that have not stored a configuration some seconds after this node began to.
void Controller::State::watch_disks() {
  if (!is<InCluster>()) {
    watching_disks_ = false;
    lagging_.clear();
    return;
  }
  std::vector<std::string> lagging = disks_.lagging(watched_version_, self_.id, replica_);
  if (!lagging.empty() && lagging != lagging_) {
    note(LogLevel::warning, "store_lagging", "waiting for nodes to write the configuration to disk",
         {{"nodes", join(lagging, " ")}});
  }
  lagging_ = std::move(lagging);
  const cib::Version current = cib().version();
  if (lagging_.empty()) {
    watched_version_ = current;
  }
  watching_disks_ = !disks_.lagging(current, self_.id, replica_).empty();
  if (watching_disks_) {
    arm(store_watch, kSlowDisk);
  }
}

/// Thousands of failures at once must not each write all fail counts. A crash may then lose the
/// counts of the last second.
void Controller::State::review_restart_record(bool is_for_result) {
  constexpr std::size_t kManyAttributes = 200;
  if (!is_for_result || !saved_record_ || saved_record_->attributes.size() < kManyAttributes) {
    record_may_differ_ = true;
  } else if (!std::exchange(is_record_late_, true)) {
    arm(late_record, std::chrono::seconds(1));
  }
}

void Controller::State::on(const HandingOver& /*event*/) {
  transport_.close_batch();
  record_may_differ_ = true;
}

void Controller::State::save_restart_record() {
  if (!is<InCluster>() || !synced() || !std::exchange(record_may_differ_, false)) {
    return;
  }
  RestartRecord record{.attributes = cib::transient_attributes(cib(), self_.name),
                       .fenced = replica_.fenced(),
                       .arriving = arriving_,
                       .migrations = migrations_,
                       .ring = view_.ring_seq};
  for (const std::uint32_t id : replica_.down()) {
    const bool in_ring = std::any_of(view_.hosts.begin(), view_.hosts.end(),
                                     [id](const model::Node& host) { return host.id == id; });
    if (!in_ring && !cib::may_run_resources(cib(), name_of(id))) {
      record.down.insert(id);
    }
  }
  if (view_.hosts.size() == 1) {
    record.tickets = cib::tickets_text(cib());
    record.idle_remotes = replica_.idle_remotes();
  } else {
    record.shared_idle_remotes = {static_cast<std::uint32_t>(view_.hosts.size()),
                                  replica_.idle_remotes()};
  }
  for (const auto& [target, reboot] : replica_.power_ons()) {
    // The successor repeats an "on" whose result is unknown.
    std::erase_if(record.power_ons.emplace_back(reboot).attempts,
                  [](const auto& attempt) { return attempt.outcome == fencing::Outcome::running; });
  }
  if (record != saved_record_) {
    emit(SaveRestartRecord{encode(record)});
    saved_record_ = std::move(record);
  }
}

}  // namespace mainstay::controller
