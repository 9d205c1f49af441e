// SPDX-License-Identifier: Apache-2.0
// What the cluster knows of this node's watchdog. Other nodes treat this node as fenced after the
// watchdog's timeout if they find its transient attribute or its record in the configuration. A
// node that leaves unmanaged resources active may stop its watchdog only after it has removed both.
#include <utility>

#include "core/cib/evidence.h"
#include "core/cib/query.h"
#include "core/controller/controller_state.h"
#include "core/fencing/watchdog_record.h"

namespace mainstay::controller {
namespace {

constexpr Duration kWithdrawalTimeout{5'000};

}  // namespace

/// Only a partition with quorum may change the configuration by itself. The record is removed when
/// maintenance begins, because the last node to stop could not store the removal on a majority.
void Controller::State::record_watchdog() {
  if (!is<InCluster>() || !replica_.facts().quorate || !replica_.supports(Feature::heartbeats)) {
    return;
  }
  std::optional<std::string> timeout = attributes_.value(fencing::kWatchdogAttribute);
  if (timeout &&
      (cib::is_in_maintenance(cib(), self_.name) || (departure_ && departure_->withdraws_until))) {
    timeout.reset();
  }
  cib::Change change = fencing::record_watchdog(cib(), self_.name, timeout);
  if (!change.empty()) {
    watchdog_unrecorded_ = false;
    send(EditCib{0, std::move(change), {"mainstayd", "root", self_.name}});
  }
}

void Controller::State::follow_maintenance() {
  if (!is<InCluster>() || !synced() || !attributes_.value(fencing::kWatchdogAttribute)) {
    return;
  }
  if (fencing::recorded_watchdog(cib(), self_.name)) {
    watchdog_unrecorded_ = false;
  } else if (!watchdog_unrecorded_) {
    watchdog_unrecorded_ = disks_.assess(cib().version(), self_.id, view_, replica_).state ==
                           Durability::State::durable;
  }
  if (watchdog_checked_ != replica_.config_digest()) {
    watchdog_checked_ = replica_.config_digest();
    record_watchdog();
  }
}

/// Returns false while the leave message must wait for the withdrawal.
bool Controller::State::withdraw_watchdog() {
  if (!departure_->withdraws_until) {
    if (!is<InCluster>() || !attributes_.value(fencing::kWatchdogAttribute) ||
        !replica_.supports(Feature::heartbeats) || !cib::may_run_resources(cib(), self_.name)) {
      return true;
    }
    departure_->withdraws_until = now_.steady + kWithdrawalTimeout;
    emit(ArmTimer{departure, *departure_->withdraws_until});
    record_watchdog();
  }
  if (watchdog_unrecorded_ && attributes_.value(fencing::kWatchdogAttribute)) {
    attributes_.set({.name = fencing::kWatchdogAttribute, .value = std::nullopt}, now_.steady);
    tell_attributes();
  }
  return is_watchdog_withdrawn() || *departure_->withdraws_until <= now_.steady;
}

bool Controller::State::is_watchdog_withdrawn() const {
  return departure_ && departure_->withdraws_until && watchdog_unrecorded_ && is<InCluster>() &&
         synced() && view_.quorate && !replica_.fencings().contains(self_.name) &&
         !fencing::recorded_watchdog(cib(), self_.name) &&
         !cib::transient_attribute(cib(), self_.name, fencing::kWatchdogAttribute);
}

}  // namespace mainstay::controller
