// SPDX-License-Identifier: Apache-2.0
#include "core/controller/remote/remote_sessions.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/base/printable.h"
#include "core/cib/duration.h"
#include "core/cib/managed_units.h"
#include "core/cib/query.h"
#include "core/controller/remote/remote_policy.h"
#include "core/fencing/device.h"

namespace mainstay::controller {
namespace {

constexpr Duration kStagger{1'000};  ///< between the first attempts of two members
constexpr Duration kShortestRetry{20};
constexpr Duration kRetryAfterRejection{5'000};
constexpr std::size_t kMaxLinkReason = 500;

/// The target of a live migration has no record of the resource before its own first action.
Welcome with_arrivals(Welcome welcome, const std::string& node, const Migrations& migrations) {
  for (const Migration& migration : migrations) {
    if (migration.target == node) {
      welcome.started.push_back(migration.resource);
    }
  }
  return welcome;
}

}  // namespace

void RemoteSessions::close_all() {
  for (auto& [name, peer] : peers_) {
    close(peer);
  }
  peers_.clear();
  reviews_.clear();
}

void RemoteSessions::close(Peer& peer) {
  if (std::exchange(peer.stage, Stage::closed) != Stage::closed) {
    names_.erase(peer.link);
    node_.emit(CloseLink{peer.link});
  }
}

/// Closes the link without a fault, while a message that changes the node's state is expected.
void RemoteSessions::pause(const std::string& name) {
  close(peers_.at(name));
  peers_.at(name).not_before = node_.now().steady + kStagger;
  review(name);
}

/// A node has no session while it is being fenced, so that its watchdog resets it.
bool RemoteSessions::is_wanted(const std::string& name, const RemoteNode& remote) const {
  const bool is_lost_guest = remote.is<remote_state::Lost>() && !remote.container.empty();
  return !remote.is<remote_state::Stopped>() && !is_lost_guest &&
         may_use(node_.replica(), remote, controls_) && !node_.fencings().is_being_fenced(name);
}

void RemoteSessions::review(const std::string& name) {
  const RemoteNode* remote = node_.remotes().find(name);
  Peer& peer = peers_[name];
  if (remote == nullptr || remote->is<remote_state::Stopped>() ||
      remote->is<remote_state::Down>()) {
    send(name, link::Release{});
  }
  if (remote == nullptr) {
    close(peer);
    peers_.erase(name);
    return;
  }
  const bool is_new_round = std::exchange(peer.round, remote->round) != remote->round;
  if (is_new_round) {
    peer.since = node_.now().steady;
    // A session that fails as soon as it begins must not keep the cluster busy.
    peer.not_before = remote->faults.empty() ? peer.since : peer.not_before;
    peer.failure.reset();
    peer.broadcast.reset();
  }
  // An opening link stays: it may have ended another member's session already.
  const bool is_outdated =
      is_new_round && (peer.stage == Stage::holding || peer.stage == Stage::knocking);
  if (is_outdated || !is_wanted(name, *remote)) {
    close(peer);
  }
  if (peer.stage == Stage::holding &&
      peer.is_in_maintenance != node_.remotes().is_unmanaged(name)) {
    align(name);
  }
  if (peer.stage != Stage::closed) {
    return;
  }
  report_failure(name, peer);
  const std::string& self = node_.self().name;
  const bool is_served =
      remote->is<remote_state::Connected>() && (remote->owner != self || remote->is_held_by(self));
  if (!is_served && is_wanted(name, *remote) && has_reached(next_attempt(name, peer), name)) {
    peer.stage = remote->is<remote_state::Down>() ? Stage::knocking : Stage::opening;
    peer.link = ++links_;
    names_[peer.link] = name;
    node_.emit(link_to(node_.replica(), name, peer.link));
    node_.emit(SendOnLink{peer.link,
                          link::to_frame(link::Open{.level = link_level_,
                                                    .is_knock = peer.stage == Stage::knocking})});
  }
}

std::string RemoteSessions::why_closed(const RemoteNode& remote) const {
  if (!may_use(node_.replica(), remote, true)) {
    return "its host " + remote.host + " has left the cluster";
  }
  return may_use(node_.replica(), remote, controls_) ? "the connection was closed"
                                                     : "this partition has no quorum";
}

/// A fault is broadcast only when it differs from the last one of this round.
void RemoteSessions::report_failure(const std::string& name, Peer& peer) {
  const RemoteNode& remote = node_.remotes().all().at(name);
  if (!peer.failure && remote.is_held_by(node_.self().name) && !peer.broadcast &&
      has_reached(peer.not_before, name)) {
    peer.failure = {name, peer.round, LinkFault::closed, why_closed(remote)};
  }
  const auto failure = std::exchange(peer.failure, std::nullopt);
  if (failure && (remote.is_active() || failure->fault == LinkFault::rejected) &&
      std::exchange(peer.broadcast, failure->fault) != failure->fault) {
    node_.send(*failure);
  }
}

TimePoint RemoteSessions::next_attempt(const std::string& name, const Peer& peer) const {
  const RemoteNode& remote = node_.remotes().all().at(name);
  const Duration lead = remote.is_active() ? Duration{0} : knock_interval(remote);
  return std::max(peer.not_before,
                  peer.since + lead + rank_of(node_.replica(), name, node_.self().name) * kStagger);
}

/// If it has not, the node is reviewed again at that time.
bool RemoteSessions::has_reached(TimePoint due, const std::string& name) {
  if (due <= node_.now().steady) {
    return true;
  }
  if (const auto added = reviews_.emplace(due, name); added.first == reviews_.begin()) {
    node_.emit(ArmTimer{remote_review, due});
  }
  return false;
}

void RemoteSessions::review_due() {
  while (!reviews_.empty() && reviews_.begin()->first <= node_.now().steady) {
    review(reviews_.extract(reviews_.begin()).value().second);
  }
  if (!reviews_.empty()) {
    node_.emit(ArmTimer{remote_review, reviews_.begin()->first});
  }
}

/// The first attempts follow each other quickly, because a daemon or container may be starting.
void RemoteSessions::fail(const std::string& name, LinkFault fault, const std::string& reason) {
  Peer& peer = peers_.at(name);
  const RemoteNode& remote = node_.remotes().all().at(name);
  const TimePoint now = node_.now().steady;
  Duration delay = remote.is_active() ? kStagger : knock_interval(remote);
  if (fault == LinkFault::rejected) {
    delay = std::max(delay, kRetryAfterRejection);
  } else if (peer.stage == Stage::holding) {
    delay = now - peer.since > kStagger ? Duration{0} : kStagger;
  } else if (remote.is_active() && remote.owner == node_.self().name) {
    delay = std::clamp((now - peer.since) / 8, kShortestRetry, kStagger);
  }
  peer.not_before = now + delay;
  peer.failure = {name, peer.round, fault, printable(reason.substr(0, kMaxLinkReason))};
  close(peer);
  hint_at_container(remote);
  review(name);
}

void RemoteSessions::hint_at_container(const RemoteNode& remote) {
  if (remote.container.empty() || remote.life.empty()) {
    return;
  }
  if (remote.host == node_.self().name) {
    node_.emit(local_.changed(remote.container, node_.now().steady));
  } else {
    send(remote.host, link::Hint{remote.container});
  }
}

void RemoteSessions::on(const LinkClosed& event) {
  if (const auto found = names_.find(event.link); found != names_.end()) {
    fail(std::string(found->second), event.fault, event.reason);
  }
}

void RemoteSessions::on(const LinkFrame& event) {
  const auto found = names_.find(event.link);
  if (found == names_.end()) {
    return;
  }
  const std::string name = found->second;
  Result<link::Message> message = link::from_frame(event.frame);
  if (!message) {
    fail(name, LinkFault::rejected, message.error().context);
  } else if (const auto* refusal = std::get_if<link::Refusal>(&*message)) {
    fail(name, LinkFault::rejected, refusal->reason);
  } else if (std::holds_alternative<link::Superseded>(*message)) {
    pause(name);
  } else if (const auto* welcome = std::get_if<Welcome>(&*message);
             welcome != nullptr ? !take(name, *welcome)
                                : !holds(name) || !take_in_session(name, *message)) {
    fail(name, LinkFault::rejected,
         "the node sent an invalid message. Check that it runs a compatible release");
  }
}

bool RemoteSessions::take(const std::string& name, const Welcome& welcome) {
  Peer& peer = peers_.at(name);
  const RemoteNode& remote = node_.remotes().all().at(name);
  if ((peer.stage != Stage::opening && peer.stage != Stage::knocking) ||
      !is_plain_name(welcome.boot) || !is_plain_name(welcome.life) ||
      welcome.started.size() > link::kMaxStarted ||
      !std::ranges::all_of(welcome.started, is_plain_name)) {
    return false;
  }
  if (remote.was_fenced && (remote.boot.empty() || remote.boot == welcome.boot) &&
      welcome.runs_resources) {
    fail(name, LinkFault::rejected, "the node was fenced but still runs resources. Reboot it");
  } else if (peer.stage == Stage::knocking) {
    node_.send(RemoteReturned{name, peer.round});
    pause(name);
  } else {
    peer.stage = Stage::claimed;
    peer.claim = {welcome.life, welcome.session};
    peer.level = welcome.level;
    node_.send(RemoteConnected{name, with_arrivals(welcome, name, migrations_)});
  }
  return true;
}

void RemoteSessions::claimed(const RemoteConnected& claim, bool is_accepted) {
  const auto found = peers_.find(claim.node);
  if (found == peers_.end() || found->second.stage != Stage::claimed ||
      found->second.claim != std::pair(claim.welcome.life, claim.welcome.session)) {
    return;
  }
  const RemoteNode* remote = node_.remotes().find(claim.node);
  if (!is_accepted || remote == nullptr || !remote->is_held_by(node_.self().name)) {
    if (is_accepted) {  // A stop of the connection has waited for this session.
      node_.emit(SendOnLink{found->second.link, link::to_frame(link::Release{})});
    }
    pause(claim.node);
    return;
  }
  Peer& peer = found->second;
  peer = {.stage = Stage::holding,
          .link = peer.link,
          .level = peer.level,
          .received = remote->applied,
          .round = remote->round,
          .since = node_.now().steady};
  serves_watchdogs_ =
      serves_watchdogs_ || node_.attributes().value(claim.node, fencing::kWatchdogAttribute);
  link::Resume resume{remote->history, remote->applied};
  for (const auto& [name, foreign] : node_.attributes().foreign_values(claim.node)) {
    if (foreign.is_current) {
      resume.written.push_back(
          {name, foreign.value.has_value(), foreign.value.value_or(""), foreign.is_private});
    }
  }
  send(claim.node, resume);
  align(claim.node);
  for (const auto& [key, action] : node_.in_flight()) {
    if (action.node == claim.node) {
      send(claim.node, link::Run{action});
    }
  }
}

bool RemoteSessions::take_in_session(const std::string& name, link::Message& message) {
  if (const auto* report = std::get_if<link::Report>(&message)) {
    return take(name, *report);
  }
  if (auto* relay = std::get_if<link::Relay>(&message)) {
    node_.emit(Relayed{peers_.at(name).link, name, relay->id, std::move(relay->body)});
  } else if (const auto* started = std::get_if<link::Started>(&message)) {
    probe_deleted(name, *started);
  } else if (const auto* works = std::get_if<link::PrimaryWorks>(&message)) {
    auto& checks = peers_.at(name).primary_checks;
    if (const auto sent = checks.find(works->check.resource); sent != checks.end()) {
      sent->second.is_answered = sent->second.number == works->check.number;
    }
  } else if (!std::holds_alternative<link::AgentsInstalled>(message)) {
    return false;
  } else if (cib::Change forget = cib::forget_not_installed(node_.cib(), name); !forget.empty()) {
    node_.send(EditCib{0, std::move(forget), {"mainstayd", "root", name}});
  }
  return true;
}

bool RemoteSessions::take(const std::string& name, const link::Report& report) {
  Peer& peer = peers_.at(name);
  const std::optional<Message> content = checked_report(node_.replica(), name, report.envelope);
  if (!content || report.number != ++peer.received ||
      report.number > node_.remotes().all().at(name).applied + link::kWindow) {
    return false;
  }
  if (const auto* set = std::get_if<NodeAttribute>(&*content);
      set != nullptr && set->name == fencing::kWatchdogAttribute && set->value) {
    serves_watchdogs_ = true;
    const Duration needed = node_.view().gathering + link::kSilence;
    if (cib::parse_duration(*set->value).value_or(needed) < needed) {
      node_.note(LogLevel::warning, "remote_watchdog_short",
                 "the watchdog of a remote node may reset it when a cluster node fails",
                 {{"node", name}, {"required_ms", std::to_string(needed.count())}});
    }
  }
  node_.send(RemoteReport{name, peer.round, report.number, report.envelope});
  return true;
}

/// No plan probes a deleted resource whose history was erased.
void RemoteSessions::probe_deleted(const std::string& name, const link::Started& started) {
  RunActions run;
  for (const std::string& resource : started.resources) {
    if (run.actions.size() < link::kWindow && is_plain_name(resource) &&
        !cib::has_history(node_.cib(), name, resource) &&
        !cib::awaits_release(node_.cib(), name, resource) &&
        !cib::has_resource(node_.cib(), resource)) {
      run.actions.push_back(probe_of_started(
          resource, name, formatted("{}:0:{}:{}", ++probes_, model::kOcfNotRunning, uuid_)));
    }
  }
  if (!run.actions.empty()) {
    node_.send(std::move(run));
  }
}

bool RemoteSessions::holds(const std::string& name) const {
  const auto found = peers_.find(name);
  return found != peers_.end() && found->second.stage == Stage::holding;
}

void RemoteSessions::send(const std::string& name, const link::Message& message) {
  if (holds(name)) {
    node_.emit(SendOnLink{peers_.at(name).link, link::to_frame(message)});
  }
}

bool RemoteSessions::can_check_primary(const std::string& name) const {
  return holds(name) && peers_.at(name).level > link::kOldestLevel;
}

bool RemoteSessions::has_confirmed(const std::string& name, const link::CheckPrimary& check) {
  if (!can_check_primary(name)) {
    return false;
  }
  PrimaryCheck& sent = peers_.at(name).primary_checks[check.resource];
  if (sent.number != check.number) {
    sent = {.number = check.number};
    send(name, check);
  }
  return sent.is_answered;
}

void RemoteSessions::align(const std::string& name) {
  if (holds(name)) {
    auto [recurring, failed] = cib::recorded_operations(node_.cib(), name);
    const bool is_in_maintenance = peers_.at(name).is_in_maintenance =
        node_.remotes().is_unmanaged(name);
    const model::ManagedUnits& units = peers_.at(name).units = units_on(name);
    send(name, link::Align{std::move(recurring), std::move(failed), is_in_maintenance, units});
  }
}

model::ManagedUnits RemoteSessions::units_on(const std::string& name) const {
  return cib::units_on(cib::Settings(node_.cib()), managed_units_, name);
}

void RemoteSessions::guard(const model::ManagedUnits& all) {
  managed_units_ = all;
  for (const auto& [link, name] : names_) {
    if (holds(name) && peers_.at(name).units != units_on(name)) {
      align(name);
    }
  }
}

void RemoteSessions::align_all() {
  for (const auto& [link, name] : names_) {
    align(name);
  }
}

void RemoteSessions::check(Invariants& invariants) const {
  std::size_t open = 0;
  for (const auto& [name, peer] : peers_) {
    if (peer.stage != Stage::closed) {
      const auto found = names_.find(peer.link);
      invariants.require(found != names_.end() && found->second == name,
                         "an open link is listed under its number", name);
      ++open;
    }
  }
  invariants.require(open == names_.size(), "only open links are listed");
}

}  // namespace mainstay::controller
