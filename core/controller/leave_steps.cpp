// SPDX-License-Identifier: Apache-2.0
// Leaving in order: ask the cluster to move everything away, be told do_shutdown, say farewell,
// end. A node that could not stop a resource stays until it could: once it is gone, the others
// would start what still runs here. Without a cluster the same is done alone: a cluster of one
// whose messages come straight back.
#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/controller/controller_state.h"

namespace mainstay::controller {
namespace {

constexpr Duration kAlonePatience{10'000};
constexpr Duration kRemindInterval{10'000};
/// As in Pacemaker, it also applies if shutdown-escalation is zero.
constexpr Duration kDefaultEscalation = std::chrono::minutes{20};

std::string some_of(std::vector<std::string> words) {
  constexpr std::size_t kMost = 5;
  const std::size_t more = words.size() > kMost ? words.size() - kMost : 0;
  words.resize(words.size() - more);
  return join(words, ", ") + (more == 0 ? "" : " and " + std::to_string(more) + " more");
}

}  // namespace

void Controller::State::on(const ShutdownRequested&) {
  if (departure_) {
    if (auto* solo = std::get_if<Solo>(&phase_)) {
      solo->missed.reset();  // it does not come back
    }
    return;
  }
  if (!was_in_cluster_) {
    leave("");  // nothing was ever started by this process
    return;
  }
  begin_departure();
  if (is<Outside>()) {
    go_solo();
  } else if (!synced()) {
    arm(sync_watch, kAlonePatience);
  }
}

void Controller::State::begin_departure() {
  if (!departure_) {
    departure_.emplace();
    const Duration limit = cib::cluster_duration(cib(), "shutdown-escalation");
    arm(escalation, limit > Duration{0} ? limit : kDefaultEscalation);
    arm(departure, kRemindInterval);
  }
}

/// What keeps a leaving node of the cluster here, in few words.
std::string Controller::State::waits_for(const std::string& node) const {
  if (!synced()) {
    return "the cluster state";
  }
  if (const std::vector<std::string> stuck = cib::failed_stops(cib(), node); !stuck.empty()) {
    return "resources that failed to stop: " + some_of(stuck) +
           " (stop them manually, then run 'mainstay resource cleanup')";
  }
  std::vector<std::string> running;
  for (const auto& [target, reboot] : replica_.power_ons()) {
    running.push_back("the power-on of " + target);
  }
  for (const auto& [key, action] : replica_.in_flight()) {
    running.push_back(describe(action));
  }
  if (!running.empty()) {
    return some_of(std::move(running));
  }
  const std::vector<std::string>& blocked = replica_.report().blocked;
  return blocked.empty() ? "the next transition" : some_of(blocked);
}

/// Once in a while, for the log.
void Controller::State::note_departure() {
  if (!departure_) {
    return;
  }
  if (std::string waits = waits_for(self_.name); waits != departure_->waited_for) {
    note(LogLevel::notice, "shutdown_waiting", "shutdown is still in progress",
         {{"waits_for", waits}});
    departure_->waited_for = std::move(waits);
  }
  arm(departure, kRemindInterval);
}

/// Nobody knows of it any more.
void Controller::State::begin_departure_anew() {
  if (departure_) {
    departure_.emplace();
  }
}

void Controller::State::say_farewell() {
  // A daemon that stays alone in corosync's process group holds up every join. If it is stuck, it
  // exits when it is fenced, and otherwise joins again, so that the cluster deals with the failure.
  const auto* solo = std::get_if<Solo>(&phase_);
  if (solo != nullptr && (solo->fenced || solo->view) && is_idle()) {
    if (solo->fenced || solo->missed) {
      leave("the shutdown cannot proceed: it is waiting for " + waits_for(self_.name));
      return;
    }
    if (departure_->stage == Departure::Stage::requested) {
      note(LogLevel::warning, "shutdown_rejoins",
           "this node cannot complete its shutdown alone; rejoining the cluster",
           {{"waits_for", waits_for(self_.name)}});
      begin_departure_anew();
      end_solo();
      return;
    }
  }
  if (!departure_ || departure_->stage != Departure::Stage::released || !synced()) {
    return;
  }
  // No other member may be left to switch a fenced node on.
  if (!replica_.power_ons().empty()) {
    return;
  }
  std::string held;
  for (const std::string& resource : cib::failed_stops(cib(), self_.name)) {
    held += (held.empty() ? "" : " ") + resource;
  }
  if (held.empty() && !withdraw_watchdog()) {
    return;
  }
  if (held.empty() || view_.members.size() == 1) {
    departure_->stage = Departure::Stage::said;
    send(Leaving{});
  } else if (held != departure_->held_by) {
    note(LogLevel::error, "shutdown_blocked",
         "shutdown is blocked: resources failed to stop and may still be active, so other nodes "
         "must not start them. Stop them manually, then run 'mainstay resource cleanup'",
         {{"resources", held}});
  }
  departure_->held_by = held;
}

void Controller::State::ask_to_leave() {
  if (departure_ && departure_->stage == Departure::Stage::wanted && synced()) {
    departure_->stage = Departure::Stage::requested;
    send(ShutdownNode{});
  }
}

/// `missed`: it stays, and only its engine is gone.
void Controller::State::go_solo(std::optional<Missed> missed) {
  note(
      LogLevel::error, "local_shutdown",
      missed
          ? "corosync is still down; stopping local resources because other nodes will take them "
            "over"
          : "cannot coordinate the shutdown with the cluster; stopping local resources without it");
  phase_ = Solo{.missed = missed, .view = is<Outside>() ? std::nullopt : std::optional(view_)};
  transport_.clear();
  behind_ = false;  // alone, there is nothing to catch up with
  predecessor_.reset();
  refuse_all(missed ? "corosync is down on this node" : "this node is shutting down");
  view_ = {.ring_seq = 0,
           .quorate = false,
           .hosts = {self_},
           .members = {{self_, 1}},
           .configured = {self_}};
  session_ = instance_ + "/alone";
  note_delivery();
  replica_.stand_alone(self_.id, {.name = self_.name, .session = session_, .leaving = false},
                       local_.unfinished_changes());
  begin_departure_anew();
  dc_.resign();  // what it waited for does not come back
}

void Controller::State::judge_outage() {
  const auto* outside = std::get_if<Outside>(&phase_);
  if (outside != nullptr && outside->missed && outside->missed->stop_at <= now_.steady) {
    const Missed missed = *outside->missed;
    begin_departure();
    go_solo(missed);
    emit(ArmTimer{outage, missed.started_elsewhere});
    return;
  }
  auto* solo = std::get_if<Solo>(&phase_);
  if (solo != nullptr && solo->missed && solo->missed->started_elsewhere <= now_.steady) {
    solo->late = true;
    note(LogLevel::error, "local_shutdown_late",
         "local resources did not stop in time and may also be active on another node (split "
         "brain), which only fencing prevents. Stop them manually or power off this node",
         {{"waits_for", waits_for(self_.name)}});
  }
}

/// Only the cluster engine was missing.
void Controller::State::come_back() {
  note(LogLevel::notice, "local_shutdown_done",
       "finished stopping local resources as far as possible; this node rejoins when corosync is "
       "available");
  departure_.reset();
  for (const Timer timer : {escalation, outage, departure}) {
    emit(CancelTimer{timer});
  }
  end_solo();
}

/// Joins the cluster now, or when corosync is back.
void Controller::State::end_solo() {
  const std::optional<model::View> view = std::get<Solo>(phase_).view;
  phase_ = Outside{};
  view_ = {};
  transport_.clear();
  replica_.forget_cluster();
  dc_.resign();
  if (view) {
    on(ViewChanged{*view});
  }
}

void Controller::State::leave(const std::string& why_early) {
  if (!why_early.empty()) {
    note(LogLevel::error, "shutdown_incomplete",
         "leaving the cluster although resources may still be active on this node",
         {{"reason", why_early}});
  }
  emit(local_.abandon());
  const auto* solo = std::get_if<Solo>(&phase_);
  if (solo != nullptr && solo->missed) {
    come_back();
    return;
  }
  const Left left{.was_fenced = solo != nullptr && solo->fenced,
                  .watchdog_withdrawn = why_early.empty() && is_watchdog_withdrawn()};
  refuse_all("this node is shutting down");
  phase_ = Gone{};
  if (was_in_cluster_) {
    emit(SaveRestartRecord{});
  }
  emit(left);
}

}  // namespace mainstay::controller
