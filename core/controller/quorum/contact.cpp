// SPDX-License-Identifier: Apache-2.0
#include "core/controller/quorum/contact.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"

namespace mainstay::controller {
namespace {

constexpr Duration kShortestSilence{5'000};  ///< that makes the status stale

}  // namespace

/// While corosync forms no ring, it reports nothing. Only a message that does not return shows it.
void Contact::beat() {
  // A watchdog depends on heartbeats in every phase.
  const bool feeds_watchdog = attributes_.watchdog().has_value();
  const bool is_wanted =
      node_.is<InCluster>() || (feeds_watchdog && (node_.is<Joining>() || node_.is<Receiving>()));
  if (is_wanted && !heartbeat_sent_) {
    heartbeat_sent_ = node_.now();
    node_.send(Barrier{++echoes_});
    node_.arm(Timer::heartbeat_overdue, std::max(node_.view().gathering, kShortestSilence));
  }
}

void Contact::note_delivery() {
  if (std::exchange(heartbeat_sent_, std::nullopt)) {
    node_.emit(CancelTimer{Timer::heartbeat_overdue});
  }
  if (std::exchange(stale_, false)) {
    node_.note(LogLevel::notice, "corosync_responds", "corosync is delivering messages again");
  }
}

void Contact::note_silence() {
  stale_ = heartbeat_sent_.has_value();
  if (stale_) {
    node_.note(
        LogLevel::error, "corosync_silent",
        "corosync is not delivering messages; membership, quorum and resource states may be out "
        "of date");
  }
}

/// The actions in the next messages may be void by now, because the other members have continued.
void Contact::resume() {
  if (!node_.is<OutOfCluster>() && !node_.is<LocalShutdown>()) {
    node_.note(LogLevel::warning, "daemon_stalled",
               "mainstayd was stalled; it runs no actions until it has caught up with the cluster");
    place_.set_behind(true);
    send_barrier();
  }
}

void Contact::send_barrier() {
  barrier_ = ++echoes_;
  node_.send(Barrier{barrier_});
}

/// A node that is alone takes no part in the cluster, whatever corosync reports.
bool Contact::is_in_contact(TimePoint now, Duration timeout) const {
  return !node_.is<LocalShutdown>() &&
         (!heartbeat_sent_ || now - heartbeat_sent_->steady <= timeout);
}

void Contact::barrier_returned(std::uint64_t number) {
  if (number >= barrier_) {
    place_.set_behind(false);
  }
}

std::string Contact::stale_notice() const {
  const auto silence =
      std::chrono::round<std::chrono::seconds>(node_.now().steady - heartbeat_sent_->steady);
  return formatted(
      "this status is stale: corosync has delivered no message for {} s, so membership, quorum and "
      "resource states may have changed. Check the cluster network",
      silence.count());
}

void Contact::check(Invariants& invariants) const {
  invariants.require(!stale_ || heartbeat_sent_, "the status is stale only during a heartbeat");
  invariants.require(
      !place_.is_behind() || !(node_.is<OutOfCluster>() || node_.is<LocalShutdown>()),
      "only a node that receives the cluster's messages can be behind");
}

}  // namespace mainstay::controller
