// SPDX-License-Identifier: Apache-2.0
// Fencings in the replicated state. A node counts as switched off in one place only: where a
// success is applied.
#include <algorithm>
#include <utility>

#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/cib/unfencing.h"
#include "core/controller/replica.h"

namespace mainstay::controller {
namespace {

constexpr std::size_t kMaxPast = 500;  ///< Pacemaker's; then the older half goes
constexpr const char* kFencedSession = "fenced";
constexpr const char* kCutOffSession = "cut off";  ///< fenced in a cluster with fabric devices

template <class Fencings>
auto* find_in(Fencings& fencings, const std::string& id) {
  const auto found = std::find_if(fencings.begin(), fencings.end(),
                                  [&](const auto& entry) { return entry.second.id == id; });
  return found == fencings.end() ? nullptr : &found->second;
}

}  // namespace

const fencing::Fencing* Replica::fencing_by_id(const std::string& id) const {
  const fencing::Fencing* found = find_in(fencings_, id);
  return found != nullptr ? found : find_in(power_ons_, id);
}

fencing::Fencing* Replica::find_fencing(const std::string& id) {
  fencing::Fencing* found = find_in(fencings_, id);
  return found != nullptr ? found : find_in(power_ons_, id);
}

const std::pair<const std::uint32_t, Member>* Replica::find_member(const std::string& name) const {
  const auto found = std::find_if(members_.begin(), members_.end(),
                                  [&](const auto& entry) { return entry.second.name == name; });
  return found == members_.end() ? nullptr : &*found;
}

bool Replica::is_back(const fencing::Fencing& fencing) const {
  const auto* member = find_member(fencing.target);
  return member != nullptr && member->second.session != fencing.session;
}

/// The record stays until a running attempt has ended; a later fencing waits for that.
void Replica::cancel_power_on(const std::string& target) {
  if (const auto pending = power_ons_.find(target); pending != power_ons_.end()) {
    pending->second.action = "off";
  }
}

void Replica::apply(const FenceAsked& requested) {
  changed_remotes_.insert(requested.target);
  ++position_;
  if (requested.action == "off") {
    cancel_power_on(requested.target);
  }
  const auto known = fencings_.find(requested.target);
  if (known != fencings_.end()) {
    if (requested.action == "off" || known->second.action == "on") {
      known->second.action = requested.action;  // the stronger one
    }
    if (known->second.timing != requested.timing) {
      known->second.timing = {};  // Neither request may impose its times on the other.
    }
    return;
  }
  const auto* member = find_member(requested.target);
  fencings_[requested.target] = {.id = requested.id,
                                 .target = requested.target,
                                 .session = member == nullptr ? "" : member->second.session,
                                 .action = requested.action,
                                 .client = requested.client,
                                 .origin = requested.origin,
                                 .attempts = {},
                                 .timing = requested.timing};
}

bool Replica::apply(const FenceStep& step) {
  fencing::Fencing* fencing = find_fencing(step.id);
  if (fencing == nullptr || step.number != fencing->attempts.size()) {
    return false;
  }
  fencing->attempts.push_back(step.attempt);
  ++position_;
  if (find_member(step.attempt.executor) == nullptr) {
    lose_executor(step.attempt.executor);
  }
  return true;
}

bool Replica::apply(const FenceStepEnded& ended) {
  fencing::Fencing* fencing = find_fencing(ended.id);
  if (fencing == nullptr || ended.number >= fencing->attempts.size() ||
      fencing->attempts[ended.number].outcome != fencing::Outcome::running) {
    return false;
  }
  fencing::Attempt& attempt = fencing->attempts[ended.number];
  attempt.outcome = ended.outcome;
  attempt.reason = ended.reason;
  attempt.declined = ended.declined;
  ++position_;
  return true;
}

/// What the device did for a node that is gone nobody knows.
// The reason is part of the replica's digest, so all releases must write the same text.
void Replica::lose_executor(const std::string& name) {
  for (auto* records : {&fencings_, &power_ons_}) {
    for (auto& [target, fencing] : *records) {
      for (fencing::Attempt& attempt : fencing.attempts) {
        if (attempt.executor == name && attempt.outcome == fencing::Outcome::running) {
          attempt.outcome = fencing::Outcome::lost;
          attempt.reason = name + " was lost meanwhile";
        }
      }
    }
  }
}

void Replica::remember(fencing::PastFencing result, WallTime ended) {
  result.ended = ended;
  past_fencings_.push_back(std::move(result));
  if (past_fencings_.size() > kMaxPast) {
    past_fencings_.erase(past_fencings_.begin(), past_fencings_.begin() + kMaxPast / 2);
  }
}

bool Replica::apply(const PowerOnEnded& ended, WallTime sent) {
  const fencing::Fencing* found = find_in(power_ons_, ended.id);
  if (found == nullptr) {
    return false;
  }
  const fencing::Fencing reboot = *found;
  power_ons_.erase(reboot.target);
  if (!ended.failure.empty()) {
    remember({.target = reboot.target,
              .action = "on",
              .client = reboot.client,
              .origin = reboot.origin,
              .reason = reboot.target +
                        " was fenced, but could not be powered on again: " + ended.failure},
             sent);
  }
  ++position_;
  return true;
}

bool Replica::apply(const FenceEnded& ended, WallTime sent) {
  const std::string& target = ended.result.target;
  const auto record = fencings_.find(target);
  std::string session;
  if (ended.id.empty()) {
    const RemoteNode* node = remote(target);
    if (find_member(target) != nullptr ||
        (node != nullptr && node->state == RemoteNode::State::connected)) {
      return false;  // it is there, whatever somebody says
    }
    cancel_power_on(target);
  } else if (record == fencings_.end() || record->second.id != ended.id) {
    return false;
  } else {
    session = record->second.session;
  }
  const bool needless =
      !ended.result.succeeded && record != fencings_.end() && is_back(record->second);
  // A device may have cut the node off already. Nothing has failed over, so it is unfenced again.
  if (needless && supports(Feature::inherited_state) && record->second.action != "on" &&
      !record->second.attempts.empty()) {
    cib::set_transient_attribute(document_, target, "#node-unfenced", std::nullopt);
  }
  if (record != fencings_.end()) {
    if (supports(Feature::deferred_power_on) && ended.result.succeeded && !ended.id.empty() &&
        record->second.action == "reboot") {
      power_ons_[target] = std::move(record->second);
    }
    fencings_.erase(record);
  }
  ++position_;
  if (needless) {
    return true;  // nobody has failed
  }
  remember(ended.result, sent);
  if (is_remote(target)) {
    changed_remotes_.insert(target);
    if (ended.result.succeeded && ended.result.action != "on") {
      take_remote_as_down(target, true);
    }
    return true;
  }
  const bool is_node = cib::lists_node(document_, target) || !supports(Feature::operator_fencing);
  if (ended.result.succeeded && ended.result.action != "on" && is_node) {
    take_as_fenced(target, session);
  }
  return true;
}

void Replica::apply(const ForgetPast& forget) {
  std::erase_if(past_fencings_, [&](const fencing::PastFencing& past) {
    return forget.target.empty() || past.target == forget.target;
  });
  ++position_;
}

/// The scheduler would wait for the probes of a fenced host that stays in the ring. That is right
/// only while its daemon stops resources that a faulty power device has left running.
bool Replica::is_written_off(const std::string& node) const {
  const auto* member = find_member(node);
  return fenced_.contains(node) && (member == nullptr || member->second.session == kCutOffSession);
}

void Replica::fence_again(const std::set<std::string>& suspects) {
  for (const std::string& name : suspects) {
    if (!fenced_.contains(name) && cib::uses_unfencing(document_)) {
      cib::set_transient_attribute(document_, name, "terminate", "true");
    }
  }
}

bool Replica::apply_return(std::uint32_t from, const Returned& returned) {
  const Member member = members_.at(from);
  if (fenced_.erase(member.name) == 0) {
    return false;
  }
  if (returned.survived) {
    take_as_fenced(member.name, member.session);
    members_.at(from).session = kCutOffSession;
    cib::update_node_state(document_, {.uname = member.name, .in_ccm = false});
  }
  ++position_;
  return true;
}

/// `session`: the life that was ended. One that has begun since is another.
void Replica::take_as_fenced(const std::string& target, const std::string& session) {
  if (const auto* found = find_member(target)) {
    const std::uint32_t id = found->first;
    Member& member = members_.at(id);
    if (member.session != session) {
      return;
    }
    member.leaving = true;
    const bool is_cut_off =
        supports(Feature::safe_unfencing) && attribute(target, "#node-unfenced");
    member.session = is_cut_off ? kCutOffSession : kFencedSession;  // its messages are void
    std::erase(standing_, id);
  }
  std::erase_if(lost_, [&](const auto& entry) { return entry.second.name == target; });
  std::erase_if(in_flight_, [&](const auto& entry) { return entry.second.node == target; });
  forget_attributes(target);
  lose_holder({.name = target, .session = session});
  hand_over_connections(target);
  forget_history(target);
  end_guests(target);
  cib::NodeStateUpdate update{.uname = target,
                              .in_ccm = std::nullopt,
                              .crmd_online = false,
                              .join = "down",
                              .expected = "down"};
  const bool is_there = std::any_of(facts_.hosts.begin(), facts_.hosts.end(),
                                    [&](const model::Node& host) { return host.name == target; });
  if (supports(Feature::safe_unfencing)) {
    fenced_.insert(target);
  }
  if (!is_there || is_written_off(target)) {
    update.in_ccm = false;
  }
  cib::update_node_state(document_, update);
  note_down_nodes();
}

}  // namespace mainstay::controller
