// SPDX-License-Identifier: Apache-2.0
#include "core/controller/join/join.h"

#include <algorithm>
#include <iterator>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/cib/tickets.h"
#include "core/cib/unfencing.h"
#include "core/cib/unseen_nodes.h"

namespace mainstay::controller {
namespace {

constexpr Duration kSyncTimeout{10'000};
/// A member that was dropped for its silence is unlikely to send an offer.
constexpr Duration kTimeoutAfterSilence{1'000};
/// systemd replaces a daemon that hangs within this many timeouts, if it can kill that daemon.
constexpr int kMaxTimeouts = 3;
constexpr std::uint64_t kNextRing = 4;  ///< so far apart are the numbers of two rings in succession
/// More rounds than a cluster ever has.
constexpr std::uint64_t kFarAhead = 1ULL << 32U;

std::vector<std::uint32_t> ids_of(const std::vector<model::Member>& members) {
  std::vector<std::uint32_t> ids;
  for (const model::Node& node : members) {
    ids.push_back(node.id);
  }
  return ids;
}

/// Members of both views who were there all the time between them.
std::vector<std::uint32_t> stayed(const model::View& before, const model::View& after) {
  std::vector<std::uint32_t> ids;
  for (const model::Member& member : after.members) {
    if (std::any_of(before.members.begin(), before.members.end(),
                    [&](const model::Member& known) { return known.same_process(member); })) {
      ids.push_back(member.id);
    }
  }
  return ids;
}

/// A daemon that leaves may not have received these.
std::vector<DispatchedAction> unconfirmed_notifications(const InFlight& in_flight,
                                                        const std::string& node) {
  std::vector<DispatchedAction> found;
  for (const auto& [key, action] : in_flight) {
    if (is_notification(action, "post") && action.node == node) {
      found.push_back(action);
    }
  }
  return found;
}

/// The winners would remember the fencing of a node that they have followed through the restart of
/// its daemon. The admission of the joiners erases that knowledge.
std::set<std::string> suspected_joiners(const Replica& replica, const SyncResult& result) {
  std::set<std::string> suspects = result.suspects;
  if (replica.supports(Feature::unseen_survivors)) {
    std::ranges::set_intersection(result.suspects_if_unseen,
                                  cib::unseen_cluster_nodes(replica.document()),
                                  std::inserter(suspects, suspects.end()));
  }
  for (const auto& [id, joiner] : result.joiners) {
    if (result.restarts.contains(id) && replica.nodes().is_tracked(id)) {
      suspects.erase(joiner.name);
    }
  }
  return suspects;
}

/// With fabric fencing, the winners may have unfenced one of their own nodes since a loser fenced
/// it. Only a new fencing proves that such a node is cut off.
void learn_of_fencings(Replica& replica, const SyncResult& result, std::set<std::string> suspects) {
  std::set<std::string> fenced = result.fenced;
  if (!fenced.empty() && cib::uses_unfencing(replica.settings())) {
    for (const auto& [id, member] : replica.nodes().members()) {
      if (!result.joiners.contains(id) && fenced.erase(member.name) > 0) {
        suspects.insert(member.name);
      }
    }
  }
  replica.learn_of_fencings(fenced, suspects);
}

}  // namespace

void Join::change_view(const model::View& view) {
  if (auto* local_shutdown = parts_.place.in<LocalShutdown>()) {
    local_shutdown->view = view;
    return;
  }
  const std::vector<std::uint32_t> remaining = stayed(node_.view(), view);
  const bool same_members =
      remaining.size() == node_.view().members.size() && remaining.size() == view.members.size();
  auto* cluster = parts_.place.in<InCluster>();
  // If this host has stalled and missed a ring, corosync may report the others as unchanged.
  const bool after_gap = view.ring_seq > node_.view().ring_seq + kNextRing;
  if (cluster != nullptr) {
    parts_.authority.review(view, after_gap);
  }
  parts_.contact.note_delivery();
  const model::View before = parts_.place.change_view(view);
  parts_.fencer.note_view();
  if (cluster != nullptr) {
    log_host_changes(before);
  }
  log_view();
  after_gap ? parts_.dc.replan() : parts_.dc.view_changed(before);
  // The level changes only in a round, and the last missing node may have been removed.
  const bool may_rise = cluster != nullptr && node_.replica().level() < level_ && has_all_nodes();
  if (same_members && !after_gap) {
    if (may_rise && view.configured != before.configured) {
      begin_round(ballot_ + 1);
    }
    return;
  }
  parts_.transport.restart();
  // The timeout restarts for a member whose mainstayd has returned, even if that then hangs.
  for (const std::uint32_t id : ids_of(node_.view().members)) {
    if (!std::ranges::contains(remaining, id)) {
      parts_.dc.daemon_returned(id);
      timeouts_.erase(id);
    }
  }
  if (cluster != nullptr) {
    std::vector<std::uint32_t> gone;
    for (const auto& [id, member] : node_.nodes().members()) {
      if (!std::ranges::contains(remaining, id)) {
        gone.push_back(id);
      }
    }
    remove_members(gone);
  }
  const bool somebody_new = std::any_of(
      node_.view().members.begin(), node_.view().members.end(),
      [this](const model::Member& member) { return !node_.nodes().members().contains(member.id); });
  if (cluster == nullptr || cluster->admission || somebody_new || after_gap || may_rise) {
    const bool is_restart_possible =
        std::ranges::any_of(before.members, [&](const model::Member& member) {
          return !std::ranges::contains(remaining, member.id) && lists_host(view.hosts, member.id);
        });
    begin_round(ballot_ + 1, is_restart_possible);
  }
}

void Join::remove_members(const std::vector<std::uint32_t>& gone) {
  InCluster& cluster = *parts_.place.in<InCluster>();
  for (const std::uint32_t id : gone) {
    parts_.storage.forget(id);
    parts_.dc.take_owed({unconfirmed_notifications(node_.in_flight(), node_.name_of(id))});
    cluster.configuration_from = cluster.configuration_from == id ? 0 : cluster.configuration_from;
  }
  parts_.replica.depart(gone);
}

void Join::drop_silent(const MemberSilent& silent) {
  const auto member = node_.nodes().members().find(silent.node);
  if (!node_.is<InCluster>() || member == node_.nodes().members().end() ||
      member->second.session != silent.session) {
    return;
  }
  node_.note(LogLevel::error, "member_silent",
             "mainstayd on a node does not respond; the cluster continues without it",
             {{"node", member->second.name}});
  if (silent.node != node_.self().id) {
    remove_members({silent.node});
    parts_.dc.replan();
    if (round() != nullptr) {
      begin_round(ballot_ + 1);  // The offers describe a cluster with that member.
      node_.arm(Timer::sync_watch, kTimeoutAfterSilence);
    }
    return;
  }
  rejoin_after_stall();
}

/// The other members have continued as if this daemon had exited, so it acts as its own successor.
void Join::rejoin_after_stall() {
  const model::View view = node_.view();
  if (const std::optional<RestartRecord>& record = parts_.recorder.saved()) {
    parts_.predecessor.take_over(*record);
  }
  leave_cluster({}, "mainstayd was stalled, and joins the cluster again");
  change_view(view);
}

void Join::disconnect(const Disconnected& event) {
  if (auto* local_shutdown = parts_.place.in<LocalShutdown>()) {
    local_shutdown->view.reset();
    return;
  }
  const auto* joining = parts_.place.in<Joining>();
  std::optional<OutageDeadlines> missed =
      joining != nullptr && node_.view().hosts.size() == 1 ? joining->missed : std::nullopt;
  if (!missed && node_.place().was_in_cluster() && node_.view().hosts.size() > 1 &&
      event.until_missed > Duration{0}) {
    missed = {.stop_at = node_.now().steady + event.until_missed / 2,
              .started_elsewhere = node_.now().steady + event.until_missed};
  }
  if (missed) {
    node_.emit(ArmTimer{Timer::outage, missed->stop_at});
  }
  node_.note(LogLevel::error, "corosync_lost",
             "lost the connection to corosync; resources keep running for now",
             {{"reason", event.reason}});
  leave_cluster({missed}, "mainstayd lost the connection to corosync (" + event.reason + ")");
  parts_.transport.clear();
  if (parts_.departure.is_leaving()) {
    parts_.departure.begin_local_shutdown();
  }
}

void Join::leave_cluster(OutOfCluster next, const std::string& why) {
  parts_.place.enter(next);
  parts_.place.set_behind(false);
  parts_.contact.note_delivery();
  parts_.place.change_view({});
  forget_cluster();
  parts_.departure.start_over();
  node_.emit(parts_.local.abandon());
  parts_.clients.refuse_all(why);
  node_.emit(CancelTimer{Timer::sync_watch});
}

/// The executor's records are the evidence for earlier daemons, and the replica for this one.
std::vector<std::string> Join::started_to_offer() const {
  std::set<std::string> names = parts_.migrations.arriving();
  names.insert(parts_.predecessor.started().begin(), parts_.predecessor.started().end());
  for (cib::ActiveResource& active : cib::active_resources(node_.cib(), node_.self().name)) {
    names.insert(std::move(active.resource));
  }
  for (const auto& [key, action] : node_.in_flight()) {
    if (action.node == node_.self().name && changes_state(action.task) &&
        !is_of_connection(action)) {
      names.insert(action.resource);
    }
  }
  return {names.begin(), names.end()};
}

void Join::log_view() {
  const auto names = [this](const auto& nodes) {
    std::vector<std::string> all;
    all.reserve(nodes.size());
    for (const model::Node& node : nodes) {
      all.push_back(node_.name_of(node.id));
    }
    return join(all, " ");
  };
  node_.note(LogLevel::notice, "membership_changed", "cluster membership changed",
             {{"members", names(node_.view().members)},
              {"hosts", names(node_.view().hosts)},
              {"quorum", node_.view().quorate ? "yes" : "no"}});
}

/// Every member logs the changes of its own view.
void Join::log_host_changes(const model::View& before) {
  const auto tell = [this](const model::View& one, const model::View& other, bool present) {
    for (const model::Node& host : one.hosts) {
      if (std::none_of(other.hosts.begin(), other.hosts.end(),
                       [&](const model::Node& known) { return known.id == host.id; })) {
        node_.emit(PublishEvent{model::NodeEvent{{host.id, node_.name_of(host.id)}, present}});
      }
    }
  };
  tell(before, node_.view(), false);
  tell(node_.view(), before, true);
}

std::uint64_t Join::view_fingerprint() const {
  std::string text;  // without ring_seq: a new ring of the same members voids no offer
  for (const model::Node& member : node_.view().members) {
    text += "/" + std::to_string(member.id);
  }
  return fingerprint(text);
}

Offer Join::make_offer() const {
  const auto* cluster = parts_.place.in<InCluster>();
  return {
      .ballot = ballot_,
      .view = view_fingerprint(),
      .name = node_.self().name,
      .session = instance_ + "/" + std::to_string(ballot_),
      .seniority = cluster != nullptr ? node_.nodes().seniority() : std::vector<std::uint32_t>{},
      .quorate = cluster != nullptr && cluster->knows_all && cluster->confirmed &&
                 !node_.place().is_behind(),
      .version = node_.replica().document().version(),
      .state_digest = node_.replica().digest(),
      .level = level_,
      .accepted = node_.replica().configurations().accepted(),
      .restart = parts_.predecessor.record_to_offer(),
      .store_lost = !parts_.authority.is_witness(),
      .fenced = node_.nodes().fenced(),
      .uses_remotes =
          cluster != nullptr && node_.remotes().idle().size() < node_.remotes().all().size(),
      .started = started_to_offer(),
      .has_been_member = node_.place().was_in_cluster() || parts_.predecessor.exists(),
      .idle_remotes = parts_.predecessor.idle_remotes_to_offer(),
      .migrations = parts_.migrations.all(),
      .lineage = has_no_configuration(node_.replica()) ? cib::Lineage()
                                                       : node_.replica().configurations().lineage(),
      .is_forced = parts_.authority.is_forced(),
      .cluster_level = std::max(node_.replica().level(), kOldestLevel),
      .has_all_nodes = supports(level_, Feature::rising_level) && has_all_nodes()};
}

/// The round under way, if any.
SyncRound* Join::round() {
  if (auto* joining = parts_.place.in<Joining>()) {
    return &joining->round;
  }
  auto* cluster = parts_.place.in<InCluster>();
  return cluster != nullptr && cluster->admission ? &*cluster->admission : nullptr;
}

void Join::begin_round(std::uint64_t ballot, bool is_restart_possible) {
  ballot_ = ballot;
  SyncRound round(ballot, ids_of(node_.view().members));
  if (auto* cluster = parts_.place.in<InCluster>()) {
    cluster->admission = std::move(round);
    node_.send(make_offer());
    node_.arm(Timer::sync_watch, kSyncTimeout);
  } else {
    Joining next{.round = std::move(round)};
    if (const auto* joining = parts_.place.in<Joining>()) {
      next.was_apart = joining->was_apart;
      next.listens_until = joining->listens_until;
      next.has_met_cluster = joining->has_met_cluster;
      next.missed = joining->missed;
    } else if (const auto* receiving = parts_.place.in<Receiving>()) {
      next.was_apart = receiving->was_apart;
      next.has_met_cluster = true;
    } else {
      next.listens_until = node_.now().steady + node_.view().gathering;
      next.missed = parts_.place.in<OutOfCluster>()->missed;
    }
    // The last daemon of that cluster may have handed over, and then returns with its state.
    if (is_restart_possible && std::exchange(next.has_met_cluster, false)) {
      next.listens_until = node_.now().steady + node_.view().gathering;
    }
    parts_.place.enter(std::move(next));
    offer_when_met();
    node_.arm(Timer::sync_watch,
              kSyncTimeout + node_.view().gathering);  // others may listen as well
  }
}

/// With their mainstayd: what runs on a host without one is not known.
bool Join::all_hosts_are_there() const {
  const std::vector<std::uint32_t> members = ids_of(node_.view().members);
  return !node_.view().configured.empty() &&
         std::all_of(node_.view().configured.begin(), node_.view().configured.end(),
                     [&](const auto& node) { return std::ranges::contains(members, node.id); });
}

/// A corosync.conf without a nodelist configures no node.
bool Join::has_all_nodes() const {
  return node_.view().configured.empty() || all_hosts_are_there();
}

/// The state of the previous daemon shows that no other member is to be expected.
bool Join::can_resume() const {
  const std::optional<RestartRecord> record = parts_.predecessor.record_to_offer();
  const std::vector<std::uint32_t> present = ids_of(node_.view().members);
  return record && record->resumable &&
         std::ranges::all_of(record->resumable->sessions, [&](const auto& each) {
           return std::ranges::contains(present, each.first);
         });
}

void Join::offer_when_met() {
  auto* joining = parts_.place.in<Joining>();
  if (joining == nullptr || joining->offered) {
    return;
  }
  if (all_hosts_are_there() || can_resume() || joining->listens_until <= node_.now().steady) {
    joining->offered = true;
    node_.send(make_offer());
  } else {
    node_.emit(ArmTimer{Timer::listen, joining->listens_until});
  }
}

/// An excluded member offers again after each timeout, and would begin a cluster if it got no
/// answer. A round would interrupt this cluster each time, so only that member concludes one.
bool Join::refuse_again(std::uint32_t from, const Offer& offer) {
  if (!node_.is<InCluster>() || round() != nullptr || !node_.place().too_old().contains(from)) {
    return false;
  }
  Offer refusal = make_offer();
  SyncRound trial(offer.ballot, {from, node_.self().id});
  trial.add(from, offer);
  trial.add(node_.self().id, refusal);
  if (const Exclusion exclusion = trial.exclude_too_old();
      exclusion.members.empty() || exclusion.is_impossible) {
    return false;
  }
  if (offer.ballot > ballot_) {
    refusal.ballot = ballot_ = offer.ballot;
    refusal.is_refusal = true;
    node_.send(std::move(refusal));
  }
  return true;
}

void Join::receive_offer(std::uint32_t from, const Offer& offer) {
  timeouts_.erase(from);
  if (offer.view != view_fingerprint()) {
    return;  // of a view that is over
  }
  if (offer.is_refusal ? supports(level_, Feature::rising_level) : refuse_again(from, offer)) {
    return;
  }
  auto* joining = parts_.place.in<Joining>();
  if (joining != nullptr && !offer.seniority.empty()) {
    joining->listens_until = node_.now().steady;  // a cluster runs, and waits for our word
    joining->has_met_cluster = true;
  }
  if (offer.ballot > ballot_) {
    begin_round(offer.ballot);
  } else if (node_.is<InCluster>() && round() == nullptr) {
    // A member lacks the agreed state: it did not answer in that round, or corosync did not report
    // that it left and rejoined.
    begin_round(ballot_ + 1);
  } else {
    offer_when_met();
  }
  if (offer.ballot < ballot_ || round() == nullptr) {
    return;  // of a round that is over
  }
  parts_.migrations.learn(offer.migrations);
  round()->add(from, offer);
  if (round()->complete()) {
    conclude_round();
  }
}

/// All members have received the same offers at this point.
void Join::end_round(const EndRound& end) {
  SyncRound* const open = round();
  const bool is_ended = open != nullptr && open->ballot() == end.ballot;
  const bool is_silent = open != nullptr && !open->has_offer_of(node_.self().id);
  if (is_ended && !is_silent) {
    const std::vector<std::uint32_t> silent = open->silent();
    open->pass_over_silent();
    conclude_round(silent);
  } else if (is_silent && (is_ended || node_.place().is_behind())) {
    // The late offer of this node must not complete a round that has ended for the others. After a
    // stall, they may not have seen its ballot.
    node_.is<InCluster>() ? rejoin_after_stall() : begin_round(ballot_ + 1);
  }
}

void Join::conclude_round(const std::vector<std::uint32_t>& silent) {
  const Exclusion exclusion =
      supports(level_, Feature::rising_level) ? round()->exclude_too_old() : Exclusion{};
  note_too_old(exclusion);
  if (exclusion.is_impossible) {
    withdraw();
    return;
  }
  const SyncResult result = round()->decide();
  if (parts_.authority.awaits_configuration() &&
      std::ranges::contains(result.winners, node_.self().id)) {
    return;  // an empty configuration would stop every resource; sync_overdue() tries again
  }
  parts_.authority.set_members_without_store(result.without_store);
  if (!result.idle_remotes.empty()) {
    parts_.predecessor.discard_idle_remotes();
  }
  for (const auto& [id, joiner] : result.joiners) {
    parts_.storage.forget(id);
  }
  if (result.level < level_) {
    node_.note(
        LogLevel::notice, "mixed_versions",
        "newer features stay disabled until all configured nodes have joined with this release",
        {{"level", std::to_string(result.level)}});
  }
  const std::vector<std::uint32_t> unsynced_nodes =
      result.is_new_cluster ? silent : std::vector<std::uint32_t>{};
  if (!std::ranges::contains(result.winners, node_.self().id)) {
    lose_round(result, unsynced_nodes);
    return;
  }
  win_round(result, exclusion, silent, unsynced_nodes);
}

void Join::win_round(const SyncResult& result, const Exclusion& exclusion,
                     const std::vector<std::uint32_t>& silent,
                     const std::vector<std::uint32_t>& unsynced_nodes) {
  Result<Predecessor::Resumed> state = result.resumes ? parts_.predecessor.take_state() : Error{};
  if (result.resumes && !state) {
    begin_round(ballot_ + 1);  // The next offer is without that state.
    return;
  }
  const auto joiner = result.joiners.find(node_.self().id);
  if (joiner != result.joiners.end()) {
    reset_joiner(joiner->second);
  }
  std::vector<DispatchedAction> owed;
  if (state) {
    parts_.replica = std::move(state->replica);
    owed = std::move(state->owed);
    for (const auto& [id, member] : node_.nodes().members()) {
      std::ranges::move(unconfirmed_notifications(node_.in_flight(), member.name),
                        std::back_inserter(owed));
    }
    parts_.replica.resume();
  }
  std::set<std::string> suspects = suspected_joiners(parts_.replica, result);
  parts_.replica.admit(result.joiners, result.seniority, result.level, result.accepted,
                       result.restarts, result.started);
  if (result.is_new_cluster) {
    parts_.replica.set_lineage(result.lineage);
  }
  for (const auto& [id, member] : result.joiners) {
    parts_.replica.renew_foreign_values(member.name, result.survivors.contains(id));
  }
  parts_.replica.learn_of_idle_remotes(result.idle_remotes);
  parts_.replica.miss(silent);
  for (const auto& [id, offer] : exclusion.members) {
    parts_.replica.exclude(id, offer);
  }
  learn_of_fencings(parts_.replica, result, std::move(suspects));
  parts_.dc.take_owed({std::move(owed)});
  if (result.sender == node_.self().id) {
    node_.send(Snapshot{result.round, node_.replica().encode(), parts_.dc.owed()}, false);
  }
  const std::optional<RestartRecord> restart = parts_.predecessor.record_to_offer();
  if (restart && !restart->tickets.empty() && !result.resumes) {  // ordered before the first plan
    node_.send_edit(cib::restore_tickets(restart->tickets, node_.now().wall));
  }
  // The disk shows that the previous daemon was confirmed in this same ring.
  const bool was_sole_survivor =
      node_.view().hosts.size() == 1 && result.accepted.ring == node_.view().ring_seq;
  // A round that only excludes members does not interrupt the cluster's knowledge of all changes.
  const auto* cluster = parts_.place.in<InCluster>();
  const bool still_knows_all = cluster != nullptr && cluster->knows_all &&
                               !exclusion.members.empty() && result.joiners.empty();
  enter_cluster(result.quorate || was_sole_survivor || still_knows_all, unsynced_nodes,
                result.configuration_from);
}

void Join::note_too_old(const Exclusion& exclusion) {
  std::set<std::uint32_t> ids;
  for (const auto& [id, offer] : exclusion.members) {
    ids.insert(id);
    if (!node_.place().too_old().contains(id)) {
      node_.note(LogLevel::error, "release_too_old",
                 "a node runs a release of mainstay that is too old for this cluster",
                 {{"node", node_.name_of(id)}});
    }
  }
  parts_.place.set_too_old(std::move(ids));
  is_withdrawn_ = exclusion.is_impossible;
}

/// The older members take this node for a member. It ignores their state and offers again after
/// each timeout, so their probes here neither end nor fail. They then neither fence this node nor
/// start its resources elsewhere.
void Join::withdraw() {
  const bool is_winner = std::ranges::contains(round()->decide().winners, node_.self().id);
  if (node_.is<InCluster>() && parts_.recorder.saved()) {
    parts_.predecessor.take_over(*parts_.recorder.saved());
  }
  parts_.place.enter(Receiving{.round = 0, .was_apart = was_apart()});
  parts_.clients.refuse_all(notices().front());
  forget_cluster();
  reset_joiner({.name = node_.self().name, .session = {}});
  // The others may wait for this node as their DC, or for its snapshot.
  node_.arm(Timer::sync_watch, is_winner ? kTimeoutAfterSilence : kSyncTimeout);
}

/// Whether this node comes from a part of the cluster that went on by itself.
bool Join::was_apart() const {
  const auto* joining = parts_.place.in<Joining>();
  return joining == nullptr || joining->was_apart;
}

void Join::forget_cluster() {
  parts_.transport.drop_queued();
  parts_.storage.forget_all();
  parts_.replica.forget_cluster();
}

/// A new history: what ran before is found by probes.
void Join::reset_joiner(const Member& self) {
  if (self.name != node_.self().name) {
    node_.note(LogLevel::warning, "duplicate_node_name",
               "another node has the same name as this node. Give each node a unique name in "
               "corosync.conf",
               {{"name", node_.self().name}, {"now", self.name}});
  }
  parts_.place.begin_session(self);
  if (node_.place().is_behind()) {
    parts_.contact.send_barrier();  // Earlier messages are void.
  }
  parts_.departure.start_over();
  node_.emit(parts_.local.abandon());
}

void Join::lose_round(const SyncResult& result, const std::vector<std::uint32_t>& unsynced_nodes) {
  const cib::Lineage& own = node_.replica().configurations().lineage();
  const bool is_chosen = result.configuration_from == node_.self().id;
  const bool keeps_configuration = is_chosen || (result.configuration_from != 0 &&
                                                 (own.back() == result.chosen_lineage.back() ||
                                                  cib::is_ancestor(own, result.chosen_lineage)));
  parts_.place.enter(Receiving{.round = result.round,
                               .was_apart = was_apart(),
                               .knows_all = result.quorate,
                               .unsynced_nodes = unsynced_nodes,
                               .configuration_from = result.configuration_from,
                               .keeps_configuration = keeps_configuration});
  parts_.clients.lost("this node is adopting the state of another partition");
  forget_cluster();
  reset_joiner(result.joiners.at(node_.self().id));
  if (is_chosen) {
    node_.send(AdoptConfiguration{node_.cib().configuration_text(), own, result.lineage});
  }
  node_.arm(Timer::sync_watch, kSyncTimeout);
}

Join::Kept Join::receive_snapshot(const Snapshot& snapshot) {
  auto* receiving = parts_.place.in<Receiving>();
  if (receiving == nullptr || receiving->round != snapshot.round) {
    return {};
  }
  Result<Replica> cluster = Replica::decode(snapshot.replica);
  if (!cluster) {
    node_.note(LogLevel::error, "sync_invalid",
               "received an invalid cluster state; requesting it again",
               {{"reason", cluster.error().context}});
    begin_round(ballot_ + 1);
    return {};
  }
  if (!receiving->keeps_configuration) {
    keep_aside_if_diverged(*cluster, receiving->was_apart);
  }
  adopt_foreign_values(*cluster);
  parts_.replica = std::move(*cluster);
  parts_.dc.take_owed({snapshot.owed});
  Kept after = std::move(receiving->after);
  enter_cluster(receiving->knows_all, receiving->unsynced_nodes, receiving->configuration_from);
  return after;
}

/// The values that this node has missed are newer than its own.
void Join::adopt_foreign_values(const Replica& cluster) {
  const ForeignValues seen = node_.attributes().foreign_values(node_.self().name);
  for (const auto& [name, foreign] : cluster.attributes().foreign_values(node_.self().name)) {
    const auto known = seen.find(name);
    if (foreign.is_current && (known == seen.end() || known->second.written != foreign.written)) {
      parts_.attributes.adopt(name, foreign.value, foreign.is_private);
    }
  }
}

bool Join::take_configuration_of(std::uint32_t member) {
  auto* cluster = parts_.place.in<InCluster>();
  if (cluster == nullptr || cluster->configuration_from != member) {
    return false;
  }
  cluster->configuration_from = 0;
  return true;
}

void Join::keep(std::uint32_t from, Envelope envelope) {
  Kept& kept = parts_.place.in<Receiving>()->after;
  kept.emplace_back(from, std::move(envelope));
  if (kept.size() > Receiving::kMaxKept) {
    node_.note(
        LogLevel::error, "sync_overflow",
        "too many messages arrived while waiting for the cluster state; requesting it again");
    begin_round(ballot_ + 1);
  }
}

void Join::keep_aside_if_diverged(const Replica& cluster, bool was_apart) {
  const cib::Version ours = node_.cib().version();
  const cib::Version theirs = cluster.document().version();
  const std::optional<bool> known =
      cluster.configurations().had(ours, node_.replica().configurations().digest());
  // Older than all that the cluster remembers, and unchanged since this node was last in a quorate
  // cluster: the node was only away for long.
  const cib::Version& accepted = node_.replica().configurations().accepted().version;
  const bool unchanged =
      !was_apart ||
      (ours.admin_epoch == accepted.admin_epoch && ours.epoch == accepted.epoch &&
       node_.replica().configurations().accepted() < cluster.configurations().accepted());
  const bool was_away =
      !known && unchanged &&
      std::pair(ours.admin_epoch, ours.epoch) < std::pair(theirs.admin_epoch, theirs.epoch);
  if (cib::is_unconfigured(node_.cib()) || known.value_or(was_away) ||
      cib::is_ancestor(node_.replica().configurations().lineage(),
                       cluster.configurations().lineage())) {
    return;
  }
  save_diverged(node_.cib().configuration_text(),
                formatted("this node had configuration {}, which is not part of the history of the "
                          "cluster's configuration {}",
                          ours.text(), theirs.text()),
                {{"ours", ours.text()}, {"cluster", theirs.text()}});
}

void Join::save_diverged(std::string text, std::string why, LogFields fields) {
  fields.emplace_back("reason", why);
  node_.note(LogLevel::error, "cib_diverged",
             "two configurations have diverged; saving the one that the cluster does not use",
             std::move(fields));
  node_.emit(SaveDivergedCib{.text = std::move(text), .why = std::move(why)});
}

void Join::enter_cluster(bool knows_all, std::vector<std::uint32_t> unsynced_nodes,
                         std::uint32_t configuration_from) {
  parts_.place.enter(InCluster{.knows_all = knows_all,
                               .confirmed = knows_all,
                               .unsynced_nodes = std::move(unsynced_nodes),
                               .configuration_from = configuration_from});
  parts_.predecessor.complete();
  for (const auto& [key, action] : node_.in_flight()) {
    parts_.migrations.note_action(action);
  }
  parts_.fencer.forget_undelivered();
  parts_.dc.replan();
  parts_.attributes.forget_told();
  parts_.departure.witness_others();
  node_.emit(ListStarted{});
  node_.emit(CancelTimer{Timer::sync_watch});
  parts_.storage.report_if_current();
  node_.note(LogLevel::notice, "sync_done", "this node is synchronized with the cluster",
             {{"version", node_.cib().version().text()},
              {"dc", node_.name_of(node_.nodes().seniority().front())}});
}

void Join::sync_overdue() {
  if (parts_.authority.awaits_configuration() && round() != nullptr && round()->complete()) {
    parts_.clients.refuse_held(
        "the stored configuration of this node is damaged, and no other member has provided one "
        "yet; nothing was changed. Start the other nodes");
    begin_round(ballot_ + 1);
    return;
  }
  const bool is_closing = round() != nullptr && go_on_without_silent();
  if (parts_.departure.is_leaving() && !node_.synced()) {
    parts_.departure.begin_local_shutdown();
  } else if (node_.is<Receiving>()) {
    if (!is_withdrawn_) {
      node_.note(LogLevel::warning, "sync_timeout",
                 "timed out waiting for the cluster state; requesting it again");
    }
    begin_round(ballot_ + 1);
  } else if (round() != nullptr) {
    if (!is_closing && node_.is<Joining>() &&
        round()->silent().size() + 1 == node_.view().members.size()) {
      // Members that have missed the arrival of this node ignore a ballot below that of their
      // round.
      begin_round(ballot_ + kFarAhead);
    }
    node_.arm(Timer::sync_watch, kSyncTimeout);
  }
}

/// A running cluster drops its own silent members (MemberSilent), and does not wait for a newcomer.
/// Without such a cluster, or with several, the silent member may have the state that should win.
bool Join::may_close(const SyncRound& round) const {
  const std::vector<std::uint32_t> silent = round.silent();
  if (node_.is<InCluster>() && !round.has_rival(node_.nodes().seniority())) {
    return std::ranges::none_of(silent, [this](std::uint32_t id) {
      return std::ranges::contains(node_.nodes().seniority(), id);
    });
  }
  return std::ranges::all_of(silent, [&](std::uint32_t id) {
    return timeouts_.at(id) >= kMaxTimeouts && !round.is_in_offered_cluster(id);
  });
}

/// Returns whether the round is about to end without the silent members.
bool Join::go_on_without_silent() {
  // A pause of corosync accuses no member, and one of this node is only one timeout.
  const bool counts = round()->has_offer_of(node_.self().id);
  std::string names;
  for (const std::uint32_t id : round()->silent()) {
    timeouts_[id] += counts ? 1 : 0;
    names += (names.empty() ? "" : " ") + node_.name_of(id);
  }
  node_.note(LogLevel::error, "join_stalled",
             "join is stalled because some members do not respond; their mainstayd may be hung",
             {{"silent", names}});
  const bool closes = may_close(*round());
  if (closes) {
    node_.send(EndRound{ballot_});
  }
  if (!node_.synced()) {
    parts_.clients.refuse_held(
        "this node is still joining the cluster and has received no response from " + names +
        "; nothing was changed");
  }
  return closes;
}

void Join::check(Invariants& invariants) const {
  if (const auto* receiving = parts_.place.in<Receiving>()) {
    invariants.require(receiving->after.size() <= Receiving::kMaxKept,
                       "the messages that wait for a snapshot keep their limit");
  }
  if (const auto* joining = parts_.place.in<Joining>()) {
    invariants.require(joining->round.ballot() == ballot_, "a node takes part in the latest round");
  }
  if (const auto* cluster = parts_.place.in<InCluster>()) {
    invariants.require(!cluster->admission || cluster->admission->ballot() == ballot_,
                       "a member takes part in the latest round");
    invariants.require(cluster->configuration_from == 0 ||
                           node_.nodes().members().contains(cluster->configuration_from),
                       "the cluster waits only for the configuration of a member");
    invariants.require(node_.replica().level() <= level_,
                       "a member supports the protocol level of its cluster");
  }
}

std::vector<std::string> Join::notices() const {
  std::vector<std::string> all;
  for (const std::uint32_t id : node_.place().too_old()) {
    if (is_withdrawn_) {
      all.push_back(formatted(
          "this node cannot join, because {0} runs a release of mainstay before 0.5.0. Upgrade {0} "
          "to 0.5.0",
          node_.name_of(id)));
    } else {
      all.push_back(
          formatted("{0} cannot join, because its release of mainstay is too old for this cluster. "
                    "Upgrade {0} before you stop any node",
                    node_.name_of(id)));
    }
  }
  return all;
}

}  // namespace mainstay::controller
