// SPDX-License-Identifier: Apache-2.0
#include "core/controller/departure/departure.h"

#include <algorithm>
#include <vector>

#include "core/base/format.h"
#include "core/cib/evidence.h"
#include "core/cib/query.h"
#include "core/controller/context/timeouts.h"
#include "core/controller/dc/plan_input.h"

namespace mainstay::controller {
namespace {

constexpr Duration kLocalShutdownTimeout{10'000};
constexpr Duration kRemindInterval{10'000};
/// As in Pacemaker, it also applies if shutdown-escalation is zero.
constexpr Duration kDefaultEscalation = std::chrono::minutes{20};

std::string some_of(std::vector<std::string> words) {
  constexpr std::size_t kMaxNamed = 5;
  const std::size_t more = words.size() > kMaxNamed ? words.size() - kMaxNamed : 0;
  words.resize(words.size() - more);
  return join(words, ", ") + (more == 0 ? "" : " and " + std::to_string(more) + " more");
}

}  // namespace

void Departure::request() {
  if (progress_) {
    if (auto* local_shutdown = parts_.place.in<LocalShutdown>()) {
      local_shutdown->missed.reset();  // it does not come back
    }
    return;
  }
  if (!node_.place().was_in_cluster() && parts_.predecessor.started().empty()) {
    leave("");  // Nothing runs here.
    return;
  }
  begin();
  if (node_.is<OutOfCluster>()) {
    begin_local_shutdown();
  } else if (!node_.synced()) {
    node_.arm(Timer::sync_watch, kLocalShutdownTimeout);
  }
}

void Departure::begin() {
  if (!progress_) {
    progress_ = Progress{};
    const Duration limit = node_.settings().cluster().shutdown_escalation;
    node_.arm(Timer::escalation, limit > Duration{0} ? limit : kDefaultEscalation);
    node_.arm(Timer::departure, kRemindInterval);
  }
}

std::string Departure::waits_for(const std::string& node) const {
  if (!node_.synced()) {
    return "the cluster state";
  }
  if (const std::vector<std::string> stuck = cib::failed_stops(node_.cib(), node); !stuck.empty()) {
    return "resources that failed to stop: " + some_of(stuck) +
           " (stop them manually, then run 'mainstay resource cleanup')";
  }
  std::vector<std::string> running;
  for (const auto& [target, reboot] : node_.fencings().power_ons()) {
    running.push_back("the power-on of " + target);
  }
  for (const auto& [key, action] : node_.in_flight()) {
    if (!awaits_start(action, node_.in_flight())) {
      running.push_back(describe(action));
    }
  }
  if (!running.empty()) {
    return some_of(std::move(running));
  }
  if (const std::vector<std::string>& blocked = node_.replica().report().blocked;
      !blocked.empty()) {
    return some_of(blocked);
  }
  std::vector<std::string> kept;
  for (cib::ActiveResource& active : cib::active_resources(node_.cib(), node)) {
    kept.push_back(std::move(active.resource));
  }
  return kept.empty() || !node_.is_idle()
             ? "the next transition"
             : "resources that are blocked or unmanaged: " + some_of(std::move(kept));
}

/// Once in a while, for the log.
void Departure::remind() {
  if (!progress_) {
    return;
  }
  if (std::string waits = waits_for(node_.self().name); waits != progress_->waited_for) {
    node_.note(LogLevel::notice, "shutdown_waiting", "shutdown is still in progress",
               {{"waits_for", waits}});
    progress_->waited_for = std::move(waits);
  }
  node_.arm(Timer::departure, kRemindInterval);
}

void Departure::start_over() {
  if (progress_) {
    progress_ = Progress{};
    parts_.watchdog.cancel_withdrawal();
  }
}

/// A daemon that stays alone in corosync's process group holds up every join. If it is stuck, it
/// exits when it is fenced, and otherwise joins again, so that the cluster deals with the failure.
bool Departure::gives_up_alone() {
  const auto* local_shutdown = parts_.place.in<LocalShutdown>();
  if (local_shutdown == nullptr || !(local_shutdown->fenced || local_shutdown->view) ||
      !node_.is_idle()) {
    return false;
  }
  if (local_shutdown->fenced || local_shutdown->missed) {
    leave("the shutdown cannot proceed: it is waiting for " + waits_for(node_.self().name));
    return true;
  }
  if (progress_->stage != Stage::requested) {
    return false;
  }
  node_.note(LogLevel::warning, "shutdown_rejoins",
             "this node cannot complete its shutdown alone; rejoining the cluster",
             {{"waits_for", waits_for(node_.self().name)}});
  start_over();
  end_local_shutdown();
  return true;
}

void Departure::release() {
  begin();
  progress_->stage = Stage::released;
}

bool Departure::may_wait_for_witness() {
  if (!progress_->witness_due) {
    progress_->witness_due = node_.now().steady + kDaemonRestart;
    node_.emit(ArmTimer{Timer::witness, *progress_->witness_due});
  }
  return node_.now().steady < *progress_->witness_due;
}

/// A daemon that is restarting would fence this node unless it learns of its clean departure.
bool Departure::awaits_witness() {
  return node_.nodes().members().size() == 1 && !returning_nodes(node_).empty() &&
         may_wait_for_witness();
}

/// A member may have handed over before it received the leave message.
bool Departure::awaits_confirmation() {
  const auto stays = [](const auto& entry) { return !entry.second.leaving; };
  return node_.is<InCluster>() &&
         (std::ranges::any_of(node_.nodes().members(), stays) || !returning_nodes(node_).empty()) &&
         may_wait_for_witness();
}

void Departure::note_leaving(std::uint32_t member) {
  if (member != node_.self().id) {
    witness_others();
  } else if (progress_ && awaits_confirmation()) {
    progress_->stage = Stage::departed;
  } else {
    leave("");
  }
}

void Departure::witness_others() {
  for (const auto& [id, member] : node_.nodes().members()) {
    if (member.leaving && id != node_.self().id && !has_departed()) {
      node_.send(Witnessed{id});
    }
  }
}

void Departure::on(const Witnessed& witnessed) {
  if (witnessed.node == node_.self().id && has_departed()) {
    leave("");
  }
}

void Departure::send_leave_message() {
  if (!progress_ || progress_->stage != Stage::released || !node_.synced()) {
    return;
  }
  // No other member may be left to switch a fenced node on.
  if (!node_.fencings().power_ons().empty()) {
    return;
  }
  if (awaits_witness()) {
    return;
  }
  std::string held;
  for (const std::string& resource : cib::failed_stops(node_.cib(), node_.self().name)) {
    held += (held.empty() ? "" : " ") + resource;
  }
  if (held.empty() && !parts_.watchdog.withdraw()) {
    return;
  }
  if (held.empty() || node_.view().members.size() == 1) {
    progress_->stage = Stage::announced;
    node_.send(Leaving{});
  } else if (held != progress_->held_by) {
    node_.note(
        LogLevel::error, "shutdown_blocked",
        "shutdown is blocked: resources failed to stop and may still be active, so other nodes "
        "must not start them. Stop them manually, then run 'mainstay resource cleanup'",
        {{"resources", held}});
  }
  progress_->held_by = held;
}

void Departure::advance() {
  if (progress_ && progress_->stage == Stage::wanted && node_.synced()) {
    progress_->stage = Stage::requested;
    node_.send(ShutdownNode{});
  }
  if (has_departed()) {
    if (!awaits_confirmation()) {
      leave("");
    }
  } else if (!gives_up_alone()) {
    send_leave_message();
  }
}

void Departure::begin_local_shutdown(std::optional<OutageDeadlines> missed) {
  node_.note(
      LogLevel::error, "local_shutdown",
      missed
          ? "corosync is still down; stopping local resources because other nodes will take them "
            "over"
          : "cannot coordinate the shutdown with the cluster; stopping local resources without it");
  parts_.place.enter(
      LocalShutdown{.missed = missed,
                    .view = node_.is<OutOfCluster>() ? std::nullopt : std::optional(node_.view())});
  parts_.transport.clear();
  parts_.place.set_behind(false);  // alone, there is nothing to catch up with
  parts_.predecessor.discard_record();
  parts_.clients.refuse_all(missed ? "corosync is down on this node"
                                   : "this node is shutting down");
  parts_.place.change_view({.ring_seq = 0,
                            .quorate = false,
                            .hosts = {node_.self()},
                            .members = {{node_.self(), 1}},
                            .configured = {node_.self()}});
  const Member alone{.name = node_.self().name, .session = instance_ + "/alone", .leaving = false};
  parts_.place.begin_session(alone);
  parts_.contact.note_delivery();
  parts_.replica.stand_alone(node_.self().id, alone, parts_.local.unfinished_changes(),
                             parts_.predecessor.started());
  start_over();
  parts_.dc.resign();  // The results that it waited for will not arrive.
}

void Departure::judge_outage() {
  const auto* outside = parts_.place.in<OutOfCluster>();
  if (outside != nullptr && outside->missed && outside->missed->stop_at <= node_.now().steady) {
    const OutageDeadlines missed = *outside->missed;
    begin();
    begin_local_shutdown(missed);
    node_.emit(ArmTimer{Timer::outage, missed.started_elsewhere});
    return;
  }
  auto* local_shutdown = parts_.place.in<LocalShutdown>();
  if (local_shutdown != nullptr && local_shutdown->missed &&
      local_shutdown->missed->started_elsewhere <= node_.now().steady) {
    local_shutdown->late = true;
    node_.note(LogLevel::error, "local_shutdown_late",
               "local resources did not stop in time and may also be active on another node (split "
               "brain), which only fencing prevents. Stop them manually or power off this node",
               {{"waits_for", waits_for(node_.self().name)}});
  }
}

/// Only the cluster engine was missing.
void Departure::come_back() {
  node_.note(
      LogLevel::notice, "local_shutdown_done",
      "finished stopping local resources as far as possible; this node rejoins when corosync is "
      "available");
  progress_.reset();
  parts_.watchdog.cancel_withdrawal();
  for (const Timer timer : {Timer::escalation, Timer::outage, Timer::departure}) {
    node_.emit(CancelTimer{timer});
  }
  end_local_shutdown();
}

/// Joins the cluster now, or when corosync is back.
void Departure::end_local_shutdown() {
  const std::optional<model::View> view = parts_.place.in<LocalShutdown>()->view;
  parts_.place.enter(OutOfCluster{});
  parts_.place.change_view({});
  parts_.transport.clear();
  parts_.replica.forget_cluster();
  parts_.dc.resign();
  if (view) {
    rejoin_(*view);
  }
}

void Departure::leave(const std::string& why_early) {
  if (!why_early.empty()) {
    node_.note(LogLevel::error, "shutdown_incomplete",
               "leaving the cluster although resources may still be active on this node",
               {{"reason", why_early}});
  }
  node_.emit(parts_.local.abandon());
  const auto* local_shutdown = parts_.place.in<LocalShutdown>();
  if (local_shutdown != nullptr && local_shutdown->missed) {
    come_back();
    return;
  }
  const Left left{.was_fenced = local_shutdown != nullptr && local_shutdown->fenced,
                  .watchdog_withdrawn = why_early.empty() && parts_.watchdog.is_withdrawn()};
  parts_.clients.refuse_all("this node is shutting down");
  const bool has_acted = node_.place().was_in_cluster() || local_shutdown != nullptr;
  parts_.place.enter(Terminated{});
  if (has_acted) {
    node_.emit(SaveRestartRecord{});
  }
  node_.emit(left);
}

void Departure::react_to_own_fencing() {
  const bool panics = node_.settings().cluster().panics_when_fenced;
  node_.note(
      LogLevel::error, "self_fenced",
      "this node was fenced but is still running. Reboot it. If the fence device should have "
      "powered it off, check the device's configuration",
      {{"reaction", panics ? "resetting this node" : "stopping local resources"}});
  if (panics) {
    node_.emit(ResetHost{});
  }
  begin();
  begin_local_shutdown();
  parts_.place.in<LocalShutdown>()->fenced = true;
}

std::string Departure::condition() const {
  if (const auto* local_shutdown = parts_.place.in<LocalShutdown>();
      local_shutdown != nullptr && local_shutdown->missed) {
    return (local_shutdown->late
                ? "Corosync is down and resources did not stop in time: they may also be "
                  "active on other nodes (split brain), which only fencing prevents. Stop "
                  "them manually or power off this node. Waiting for "
                : "Corosync is down: stopping local resources because other nodes will take "
                  "them over. Waiting for ") +
           waits_for(node_.self().name);
  }
  if (progress_) {
    return "Leaving the cluster, waiting for " + waits_for(node_.self().name);
  }
  return node_.is<InCluster>()      ? "In the cluster"
         : node_.is<OutOfCluster>() ? "Waiting for corosync"
                                    : "Joining";
}

}  // namespace mainstay::controller
