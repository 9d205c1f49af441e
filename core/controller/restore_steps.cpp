// SPDX-License-Identifier: Apache-2.0
// This node's transient attributes across a restart of its daemon, or a new connection to corosync.
// An agent may set its promotion score only once, so a lost score is lost for good.
#include <algorithm>

#include "core/cib/history.h"
#include "core/controller/controller_state.h"

namespace mainstay::controller {
namespace {

/// The cluster removes these without a NodeAttribute message, so OwnAttributes would revive them.
bool is_cluster_maintained(const std::string& name) {
  return name.starts_with("fail-count-") || name.starts_with("last-failure-") ||
         (name.starts_with('#') && !name.starts_with("#health")) || name == "terminate" ||
         name == "shutdown";
}

}  // namespace

/// The resources keep running, so this daemon rejoins as if it were its own successor.
void Controller::State::prepare_reconnection() {
  if (!is<InCluster>() || departure_ || !saved_record_) {
    return;
  }
  RestartRecord record = *saved_record_;
  record.arriving = arriving_;
  record.migrations = migrations_;
  on(Restarted{encode(record), now_.wall});
}

/// Empty if the members of the last round restore the attributes from this node's offer.
std::map<std::string, std::string> Controller::State::attributes_to_restore() const {
  const auto restores = [](const auto& member) {
    return supports(member.second, Feature::seamless_restart);
  };
  if (!restart_to_offer() || std::ranges::all_of(member_levels_, restores)) {
    return {};
  }
  std::map<std::string, std::string> recorded = predecessor_->attributes;
  std::erase_if(recorded, [this](const auto& attribute) {
    const auto& [name, value] = attribute;
    return name == "shutdown" || name == fencing::kWatchdogAttribute ||
           (attributes_.contains(name) && attributes_.value(name) != value);
  });
  return recorded;
}

/// The DC schedules immediately after the round, so this does not wait for the snapshot.
void Controller::State::restore_attributes() {
  for (const auto& [name, value] : attributes_to_restore()) {
    send(NodeAttribute{self_.name, name, value});
  }
}

/// Only the snapshot shows that this node was fenced. The attributes are then withdrawn before its
/// first probe. Otherwise they become its own, which it sends again after every later join.
void Controller::State::adopt_restored_attributes() {
  if (!restart_to_offer()) {
    return;
  }
  const auto is_later_fencing = [this](const fencing::PastFencing& past) {
    return past.target == self_.name && past.succeeded && past.action != "on" &&
           past.ended >= predecessor_saved_;
  };
  const bool was_fenced = std::ranges::any_of(replica_.past_fencings(), is_later_fencing);
  const auto adopt = [this](const std::string& name, const std::optional<std::string>& value) {
    if (!is_cluster_maintained(name) && !attributes_.contains(name)) {
      attributes_.adopt(name, value, false);
    }
  };
  for (const auto& [name, value] : attributes_to_restore()) {
    if (!was_fenced) {
      adopt(name, value);
    } else if (!attributes_.contains(name)) {
      send(NodeAttribute{self_.name, name, std::nullopt});
    }
  }
  if (replica_.supports(Feature::seamless_restart)) {
    for (const auto& [name, value] : cib::transient_attributes(cib(), self_.name)) {
      adopt(name, replica_.latest_attribute(self_.name, name));
    }
  }
}

}  // namespace mainstay::controller
