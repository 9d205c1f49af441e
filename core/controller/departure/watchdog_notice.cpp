// SPDX-License-Identifier: Apache-2.0
#include "core/controller/departure/watchdog_notice.h"

#include <utility>

#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/fencing/device.h"
#include "core/fencing/watchdog_record.h"

namespace mainstay::controller {
namespace {

constexpr Duration kWithdrawalTimeout{5'000};

}  // namespace

/// Only a partition with quorum may change the configuration by itself. The record is removed when
/// maintenance begins, because the last node to stop could not store the removal on a majority.
void WatchdogNotice::record() {
  if (!node_.is<InCluster>() || !node_.nodes().quorum_info().quorate) {
    return;
  }
  std::optional<std::string> timeout = attributes_.watchdog();
  if (timeout && (node_.is_in_maintenance(node_.self().name) || withdraws_until_)) {
    timeout.reset();
  }
  cib::Change change = fencing::record_watchdog(node_.cib(), node_.self().name, timeout);
  if (!change.empty()) {
    is_unrecorded_ = false;
    node_.send_edit(std::move(change));
  }
}

void WatchdogNotice::follow_maintenance() {
  if (!node_.is<InCluster>() || !node_.synced() || !attributes_.watchdog()) {
    return;
  }
  if (fencing::recorded_watchdog(node_.cib(), node_.self().name)) {
    is_unrecorded_ = false;
  } else if (!is_unrecorded_) {
    is_unrecorded_ = storage_.assess(node_.cib().version()).state == Durability::State::durable;
  }
  // A rule can begin or end the maintenance without a change of the configuration.
  const std::pair now(node_.replica().configurations().digest(),
                      node_.is_in_maintenance(node_.self().name));
  if (checked_ != now) {
    checked_ = now;
    record();
  }
}

bool WatchdogNotice::withdraw() {
  if (!withdraws_until_) {
    if (!node_.is<InCluster>() || !attributes_.watchdog() ||
        !cib::may_run_resources(node_.cib(), node_.self().name)) {
      return true;
    }
    withdraws_until_ = node_.now().steady + kWithdrawalTimeout;
    node_.emit(ArmTimer{Timer::departure, *withdraws_until_});
    record();
  }
  if (is_unrecorded_ && attributes_.watchdog()) {
    attributes_.set({.name = fencing::kWatchdogAttribute, .value = std::nullopt});
    attributes_.send_due();
  }
  return is_withdrawn() || *withdraws_until_ <= node_.now().steady;
}

bool WatchdogNotice::is_withdrawn() const {
  return withdraws_until_ && is_unrecorded_ && node_.is<InCluster>() && node_.synced() &&
         node_.view().quorate && !node_.fencings().running().contains(node_.self().name) &&
         !fencing::recorded_watchdog(node_.cib(), node_.self().name) &&
         !cib::transient_attribute(node_.cib(), node_.self().name, fencing::kWatchdogAttribute);
}

}  // namespace mainstay::controller
