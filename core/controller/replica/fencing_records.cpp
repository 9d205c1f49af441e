// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/fencing_records.h"

#include <algorithm>
#include <utility>

#include "core/cib/history.h"
#include "core/fencing/choice.h"

namespace mainstay::controller {
namespace {

constexpr std::size_t kMaxPast = 500;  ///< Pacemaker's; then the older half goes

template <class Fencings>
auto* find_in(Fencings& fencings, const std::string& id) {
  const auto found = std::find_if(fencings.begin(), fencings.end(),
                                  [&](const auto& entry) { return entry.second.id == id; });
  return found == fencings.end() ? nullptr : &found->second;
}

}  // namespace

const fencing::Fencing* FencingRecords::by_id(const std::string& id) const {
  const fencing::Fencing* found = find_in(running_, id);
  return found != nullptr ? found : find_in(power_ons_, id);
}

fencing::Fencing* FencingRecords::find(const std::string& id) {
  fencing::Fencing* found = find_in(running_, id);
  return found != nullptr ? found : find_in(power_ons_, id);
}

bool FencingRecords::is_back(const fencing::Fencing& fencing) const {
  const Member* member = nodes_.find(fencing.target);
  return member != nullptr && member->session != fencing.session;
}

bool FencingRecords::is_being_fenced(const std::string& name) const {
  const auto found = running_.find(name);
  return found != running_.end() && found->second.action != "on";
}

/// The record stays until a running attempt has ended; a later fencing waits for that.
void FencingRecords::cancel_power_on(const std::string& target) {
  if (const auto pending = power_ons_.find(target); pending != power_ons_.end()) {
    pending->second.action = "off";
  }
}

void FencingRecords::apply(const FenceRequested& requested) {
  cib_.advance();
  if (requested.action == "off") {
    cancel_power_on(requested.target);
  }
  const auto known = running_.find(requested.target);
  if (known != running_.end()) {
    if (requested.action == "off" || known->second.action == "on") {
      known->second.action = requested.action;  // the stronger one
    }
    if (known->second.timing != requested.timing) {
      known->second.timing = {};  // Neither request may impose its times on the other.
    }
    return;
  }
  const Member* member = nodes_.find(requested.target);
  running_[requested.target] = {.id = requested.id,
                                .target = requested.target,
                                .session = member == nullptr ? "" : member->session,
                                .action = requested.action,
                                .client = requested.client,
                                .origin = requested.origin,
                                .attempts = {},
                                .timing = requested.timing};
}

bool FencingRecords::apply(const FenceStep& step) {
  fencing::Fencing* fencing = find(step.id);
  if (fencing == nullptr || step.number != fencing->attempts.size()) {
    return false;
  }
  fencing->attempts.push_back(step.attempt);
  cib_.advance();
  if (nodes_.find(step.attempt.executor) == nullptr) {
    lose_executor(step.attempt.executor);
  }
  return true;
}

bool FencingRecords::apply(const FenceStepEnded& ended) {
  fencing::Fencing* fencing = find(ended.id);
  if (fencing == nullptr || ended.number >= fencing->attempts.size() ||
      fencing->attempts[ended.number].outcome != fencing::Outcome::running) {
    return false;
  }
  fencing::Attempt& attempt = fencing->attempts[ended.number];
  attempt.outcome = ended.outcome;
  attempt.reason = ended.reason;
  attempt.declined = ended.declined;
  cib_.advance();
  return true;
}

/// The reason is part of the replica's digest, so all releases must write the same text.
void FencingRecords::lose_executor(const std::string& name) {
  for (auto* records : {&running_, &power_ons_}) {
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

void FencingRecords::remember(fencing::PastFencing result, WallTime ended) {
  result.ended = ended;
  past_.push_back(std::move(result));
  if (past_.size() > kMaxPast) {
    past_.erase(past_.begin(), past_.begin() + kMaxPast / 2);
  }
}

bool FencingRecords::apply(const PowerOnEnded& ended, WallTime sent) {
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
  cib_.advance();
  return true;
}

void FencingRecords::apply(const ForgetPast& forget) {
  std::erase_if(past_, [&](const fencing::PastFencing& past) {
    return forget.target.empty() || past.target == forget.target;
  });
  cib_.advance();
}

std::optional<FencingRecords::End> FencingRecords::end(const FenceEnded& ended, WallTime sent) {
  const std::string& target = ended.result.target;
  const auto record = running_.find(target);
  const bool is_confirmation = ended.id.empty();
  End end;
  if (is_confirmation) {
    cancel_power_on(target);
  } else if (record == running_.end() || record->second.id != ended.id) {
    return std::nullopt;
  } else {
    end.session = record->second.session;
  }
  if (record != running_.end()) {
    fencing::Fencing& fencing = record->second;
    end.is_needless = !ended.result.succeeded && is_back(fencing);
    end.may_have_cut_off = fencing.action != "on" && fencing::reached_device(fencing);
    // A device may have cut the node off already. Nothing has failed over, so it is unfenced again.
    if (end.is_needless && fencing.action != "on" && !fencing.attempts.empty()) {
      cib::set_transient_attribute(cib_.document(), target, "#node-unfenced", std::nullopt);
    }
    if (ended.result.succeeded && !is_confirmation && fencing.action == "reboot") {
      power_ons_[target] = std::move(fencing);
    }
    running_.erase(record);
  }
  cib_.advance();
  if (!end.is_needless) {
    remember(ended.result, sent);
  }
  return end;
}

void FencingRecords::forget_cluster() {
  running_.clear();
  power_ons_.clear();
  past_.clear();
}

void FencingRecords::check(Invariants& invariants) const {
  for (const auto* records : {&running_, &power_ons_}) {
    for (const auto& [target, fencing] : *records) {
      invariants.require(target == fencing.target && by_id(fencing.id) == &fencing,
                         "a fencing operation has one record, under its target", target);
      for (const fencing::Attempt& attempt : fencing.attempts) {
        const bool runs = attempt.outcome == fencing::Outcome::running;
        invariants.require(!runs || &attempt == &fencing.attempts.back(),
                           "only the last attempt of a fencing operation runs", target);
        invariants.require(!runs || nodes_.find(attempt.executor) != nullptr,
                           "a member runs the attempt of a fencing operation", target);
      }
    }
  }
  invariants.require(past_.size() <= kMaxPast, "the fencing history keeps its limit");
}

}  // namespace mainstay::controller
