// SPDX-License-Identifier: Apache-2.0
// Views and joining. A view that only loses members is taken as it is. Anybody new (a process that
// went and came is gone and new), or anybody who offers, starts a round: all offer, all decide
// alike, the oldest winner sends its replica to those who lost. Winners go on at the decision;
// losers keep what is ordered after it until they have the replica as of the decision.
#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/cib/tickets.h"
#include "core/cib/unfencing.h"
#include "core/controller/controller_state.h"

namespace mainstay::controller {
namespace {

constexpr Duration kSyncPatience{10'000};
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

bool contains(const std::vector<std::uint32_t>& ids, std::uint32_t id) {
  return std::find(ids.begin(), ids.end(), id) != ids.end();
}

/// With fabric fencing, the winners may have unfenced one of their own nodes since a loser fenced
/// it. Only a new fencing proves that such a node is cut off.
void learn_of_fencings(Replica& replica, const SyncResult& result) {
  std::set<std::string> fenced = result.fenced;
  std::set<std::string> suspects = result.suspects;
  if (replica.supports(Feature::inherited_state) && !fenced.empty() &&
      cib::uses_unfencing(replica.document())) {
    for (const auto& [id, member] : replica.members()) {
      if (!result.joiners.contains(id) && fenced.erase(member.name) > 0) {
        suspects.insert(member.name);
      }
    }
  }
  replica.learn_of_fencings(fenced);
  replica.fence_again(suspects);
}

}  // namespace

void Controller::State::on(const ViewChanged& event) {
  if (auto* solo = std::get_if<Solo>(&phase_)) {
    solo->view = event.view;
    return;
  }
  const std::vector<std::uint32_t> remaining = stayed(view_, event.view);
  const bool same_members =
      remaining.size() == view_.members.size() && remaining.size() == event.view.members.size();
  auto* cluster = std::get_if<InCluster>(&phase_);
  // This host may have stood still while others went on. Then corosync may say that they stayed.
  const bool after_gap = event.view.ring_seq > view_.ring_seq + kNextRing;
  if (cluster != nullptr) {
    review_authority(event.view, after_gap);
  }
  note_delivery();
  const model::View before = std::exchange(view_, event.view);
  if (cluster != nullptr) {
    tell_of_hosts(before);
  }
  const auto names = [this](const auto& nodes) {
    std::vector<std::string> all;
    all.reserve(nodes.size());
    for (const model::Node& node : nodes) {
      all.push_back(name_of(node.id));
    }
    return join(all, " ");
  };
  note(LogLevel::notice, "membership_changed", "cluster membership changed",
       {{"members", names(view_.members)},
        {"hosts", names(view_.hosts)},
        {"quorum", view_.quorate ? "yes" : "no"}});
  dc_.replan();
  if (same_members && !after_gap) {
    return;
  }
  transport_.restart();
  // Whose mainstayd is back, if only to hang, is waited for anew.
  for (const std::uint32_t id : ids_of(view_.members)) {
    if (!contains(remaining, id)) {
      dc_.daemon_returned(id);
    }
  }
  if (cluster != nullptr) {
    std::vector<std::uint32_t> gone;
    for (const auto& [id, member] : replica_.members()) {
      if (!contains(remaining, id)) {
        gone.push_back(id);
        disks_.forget(id);
      }
    }
    replica_.depart(gone);
  }
  const bool somebody_new = std::any_of(
      view_.members.begin(), view_.members.end(),
      [this](const model::Member& member) { return !replica_.members().contains(member.id); });
  if (cluster == nullptr || cluster->admission || somebody_new || after_gap || can_raise_level()) {
    begin_round(ballot_ + 1);
  }
}

/// The level changes only in a round, so one is due when the last member of an older release left.
bool Controller::State::can_raise_level() const {
  return std::all_of(view_.members.begin(), view_.members.end(), [this](const model::Node& member) {
    const auto level = member_levels_.find(member.id);
    return level != member_levels_.end() && level->second > replica_.level();
  });
}

std::optional<RestartRecord> Controller::State::restart_to_offer() const {
  if (!predecessor_ || !supports(level_, Feature::seamless_restart)) {
    return std::nullopt;
  }
  return predecessor_->ring == view_.ring_seq
             ? *predecessor_
             : RestartRecord{.attributes = predecessor_->attributes,
                             .fenced = predecessor_->fenced};
}

/// The executor's records are the evidence for earlier daemons, and the replica for this one.
std::vector<std::string> Controller::State::started_to_offer() const {
  std::set<std::string> names = arriving_;
  names.insert(started_earlier_.begin(), started_earlier_.end());
  for (cib::ActiveResource& active : cib::active_resources(cib(), self_.name)) {
    names.insert(std::move(active.resource));
  }
  for (const auto& [key, action] : replica_.in_flight()) {
    if (action.node == self_.name && changes_state(action.task) && !is_of_connection(action)) {
      names.insert(action.resource);
    }
  }
  return {names.begin(), names.end()};
}

/// Every member tells, as each sees for itself who is there.
void Controller::State::tell_of_hosts(const model::View& before) {
  const auto tell = [this](const model::View& one, const model::View& other, bool present) {
    for (const model::Node& host : one.hosts) {
      if (std::none_of(other.hosts.begin(), other.hosts.end(),
                       [&](const model::Node& known) { return known.id == host.id; })) {
        emit(Happened{model::NodeEvent{{host.id, name_of(host.id)}, present}});
      }
    }
  };
  tell(before, view_, false);
  tell(view_, before, true);
}

std::uint64_t Controller::State::view_fingerprint() const {
  std::string text;  // without ring_seq: a new ring of the same members voids no offer
  for (const model::Node& member : view_.members) {
    text += "/" + std::to_string(member.id);
  }
  return fingerprint(text);
}

Offer Controller::State::make_offer() const {
  const auto* cluster = std::get_if<InCluster>(&phase_);
  return {.ballot = ballot_,
          .view = view_fingerprint(),
          .name = self_.name,
          .session = instance_ + "/" + std::to_string(ballot_),
          .standing = cluster != nullptr ? replica_.standing() : std::vector<std::uint32_t>{},
          .quorate = cluster != nullptr && cluster->knows_all && cluster->confirmed && !behind_,
          .version = replica_.document().version(),
          .state_digest = replica_.digest(),
          .level = level_,
          .accepted = replica_.accepted(),
          .restart = restart_to_offer(),
          .store_lost = store_lost_,
          .fenced = replica_.fenced(),
          .uses_remotes =
              cluster != nullptr && replica_.idle_remotes().size() < replica_.remotes().size(),
          .started = started_to_offer(),
          .has_been_member = was_in_cluster_ || predecessor_.has_value(),
          .idle_remotes = inherited_ring_ == view_.ring_seq ? inherited_remotes_ : IdleRemotes{},
          .migrations = migrations_};
}

/// The round under way, if any.
SyncRound* Controller::State::round() {
  if (auto* joining = std::get_if<Joining>(&phase_)) {
    return &joining->round;
  }
  auto* cluster = std::get_if<InCluster>(&phase_);
  return cluster != nullptr && cluster->admission ? &cluster->admission->round : nullptr;
}

void Controller::State::begin_round(std::uint64_t ballot) {
  ballot_ = ballot;
  SyncRound round(ballot, ids_of(view_.members));
  if (auto* cluster = std::get_if<InCluster>(&phase_)) {
    cluster->admission = Admission{std::move(round)};
    send(make_offer());
    arm(sync_watch, kSyncPatience);
  } else {
    Joining next{.round = std::move(round)};
    if (const auto* joining = std::get_if<Joining>(&phase_)) {
      next.was_apart = joining->was_apart;
      next.listens_until = joining->listens_until;
      next.missed = joining->missed;
    } else if (const auto* receiving = std::get_if<Receiving>(&phase_)) {
      next.was_apart = receiving->was_apart;
    } else {
      next.listens_until = now_.steady + view_.gathering;
      next.missed = std::get<Outside>(phase_).missed;
    }
    phase_ = std::move(next);
    offer_when_met();
    arm(sync_watch, kSyncPatience + view_.gathering);  // others may listen as well
  }
}

/// With their mainstayd: what runs on a host without one is not known.
bool Controller::State::all_hosts_are_there() const {
  const std::vector<std::uint32_t> members = ids_of(view_.members);
  return !view_.configured.empty() &&
         std::all_of(view_.configured.begin(), view_.configured.end(),
                     [&](const auto& node) { return contains(members, node.id); });
}

void Controller::State::offer_when_met() {
  auto* joining = std::get_if<Joining>(&phase_);
  if (joining == nullptr || joining->offered) {
    return;
  }
  if (all_hosts_are_there() || joining->listens_until <= now_.steady) {
    joining->offered = true;
    send(make_offer());
  } else {
    emit(ArmTimer{listen, joining->listens_until});
  }
}

void Controller::State::receive_offer(std::uint32_t from, const Offer& offer) {
  if (offer.view != view_fingerprint()) {
    return;  // of a view that is over
  }
  auto* joining = std::get_if<Joining>(&phase_);
  if (joining != nullptr && !offer.standing.empty()) {
    joining->listens_until = now_.steady;  // a cluster runs, and waits for our word
  }
  if (offer.ballot > ballot_) {
    begin_round(offer.ballot);
  } else if (is<InCluster>() && round() == nullptr) {
    // Somebody does not know what we agreed on: he was silent then, or corosync did not tell that
    // he went and came.
    begin_round(ballot_ + 1);
  } else {
    offer_when_met();
  }
  if (offer.ballot < ballot_ || round() == nullptr) {
    return;  // of a round that is over
  }
  migrations_.insert(offer.migrations.begin(), offer.migrations.end());
  round()->add(from, offer);
  if (round()->complete()) {
    conclude_round();
  }
}

/// Everybody has heard the same offers by here.
void Controller::State::end_round(const EndRound& end) {
  SyncRound* const open = round();
  if (open != nullptr && open->ballot() == end.ballot && open->has_offer_of(self_.id)) {
    const std::vector<std::uint32_t> silent = open->silent();
    open->pass_over_silent();
    conclude_round(silent);
  }
}

void Controller::State::conclude_round(std::vector<std::uint32_t> silent) {
  too_old_ = supports(level_, Feature::remote_nodes) ? round()->exclude_too_old()
                                                     : std::vector<std::uint32_t>{};
  silent.insert(silent.end(), too_old_.begin(), too_old_.end());
  const SyncResult result = round()->decide();
  if (awaits_configuration() && contains(result.winners, self_.id)) {
    return;  // an empty configuration would stop every resource; sync_overdue() tries again
  }
  member_levels_ = result.levels;
  without_store_ = result.without_store;
  if (!result.idle_remotes.empty()) {
    inherited_remotes_ = {};
  }
  for (const auto& [id, joiner] : result.joiners) {
    disks_.forget(id);
  }
  if (result.level < level_) {
    note(LogLevel::notice, "mixed_versions",
         "some nodes run an older release; newer features stay disabled until all nodes are "
         "upgraded",
         {{"level", std::to_string(result.level)}});
  }
  const std::vector<std::uint32_t> strangers = result.anew ? silent : std::vector<std::uint32_t>{};
  if (!contains(result.winners, self_.id)) {
    lose_round(result, strangers);
    return;
  }
  const auto joiner = result.joiners.find(self_.id);
  if (joiner != result.joiners.end()) {
    begin_anew(joiner->second);
  }
  replica_.admit(result.joiners, result.standing, result.level, result.accepted, result.restarts,
                 result.started);
  replica_.learn_of_idle_remotes(result.idle_remotes);
  replica_.miss(silent);
  learn_of_fencings(replica_, result);
  if (result.sender == self_.id) {
    send(Snapshot{result.round, replica_.encode()}, false);
  }
  const std::optional<RestartRecord> restart = restart_to_offer();
  if (restart && !restart->tickets.empty()) {  // ordered before the first plan
    send(EditCib{
        0, cib::restore_tickets(restart->tickets, now_.wall), {"mainstayd", "root", self_.name}});
  }
  // The disk shows that the previous daemon was confirmed in this same ring.
  const bool was_sole_survivor = view_.hosts.size() == 1 && result.accepted.ring == view_.ring_seq;
  enter_cluster(result.quorate || was_sole_survivor, strangers);
}

/// A new history: what ran before is found by probes.
void Controller::State::begin_anew(const Member& self) {
  if (self.name != self_.name) {
    note(LogLevel::warning, "duplicate_node_name",
         "another node has the same name as this node. Give each node a unique name in "
         "corosync.conf",
         {{"name", self_.name}, {"now", self.name}});
    self_.name = self.name;
  }
  session_ = self.session;
  if (behind_) {
    send_barrier();  // what was said before is void
  }
  begin_departure_anew();
  emit(local_.abandon());
  restore_attributes();
}

void Controller::State::lose_round(const SyncResult& result,
                                   const std::vector<std::uint32_t>& strangers) {
  const auto* joining = std::get_if<Joining>(&phase_);
  phase_ = Receiving{.round = result.round,
                     .was_apart = joining == nullptr || joining->was_apart,
                     .knows_all = result.quorate,
                     .strangers = strangers};
  emit(clients_.lost("this node is adopting the state of another partition"));
  transport_.drop_queued();
  disks_.clear();
  replica_.forget_cluster();
  begin_anew(result.joiners.at(self_.id));
  arm(sync_watch, kSyncPatience);
}

void Controller::State::receive_snapshot(const Snapshot& snapshot) {
  auto* receiving = std::get_if<Receiving>(&phase_);
  if (receiving == nullptr || receiving->round != snapshot.round) {
    return;
  }
  Result<Replica> cluster = Replica::decode(snapshot.replica);
  if (!cluster) {
    note(LogLevel::error, "sync_invalid", "received an invalid cluster state; requesting it again",
         {{"reason", cluster.error().context}});
    begin_round(ballot_ + 1);
    return;
  }
  keep_aside_if_diverged(*cluster, receiving->was_apart);
  replica_ = std::move(*cluster);
  auto after = std::move(receiving->after);
  enter_cluster(receiving->knows_all, receiving->strangers);
  for (auto& [from, envelope] : after) {
    receive(from, std::move(envelope));
  }
}

void Controller::State::keep_aside_if_diverged(const Replica& cluster, bool was_apart) {
  const cib::Version ours = cib().version();
  const cib::Version theirs = cluster.document().version();
  const std::optional<bool> known = cluster.had_configuration(ours, replica_.config_digest());
  // Older than all that the cluster remembers, and unchanged since this node was last in a quorate
  // cluster: the node was only away for long.
  const cib::Version& accepted = replica_.accepted().version;
  const bool unchanged =
      !was_apart || (ours.admin_epoch == accepted.admin_epoch && ours.epoch == accepted.epoch &&
                     replica_.accepted() < cluster.accepted());
  const bool was_away =
      !known && unchanged &&
      std::pair(ours.admin_epoch, ours.epoch) < std::pair(theirs.admin_epoch, theirs.epoch);
  if (cib::is_unconfigured(cib()) || known.value_or(was_away)) {
    return;
  }
  const std::string why = "this node had configuration " + ours.text() +
                          ", which is not part of the history of the cluster's configuration " +
                          theirs.text();
  note(LogLevel::error, "cib_diverged",
       "local configuration diverged from the cluster's; using the cluster's and saving the local "
       "one as a backup",
       {{"ours", ours.text()}, {"cluster", theirs.text()}});
  emit(KeepAside{.text = cib().configuration_text(), .why = why});
}

void Controller::State::enter_cluster(bool knows_all, std::vector<std::uint32_t> strangers) {
  phase_ =
      InCluster{.knows_all = knows_all, .confirmed = knows_all, .strangers = std::move(strangers)};
  was_in_cluster_ = true;
  adopt_restored_attributes();
  predecessor_.reset();
  started_earlier_.clear();
  for (const auto& [key, action] : replica_.in_flight()) {
    note_arrival(action);
  }
  fencer_.forget_undelivered();
  dc_.replan();
  attributes_.forget_told();
  emit(ListStarted{});
  emit(CancelTimer{sync_watch});
  if (replica_.config_digest() == on_disk_.digest && !storing_) {
    report_disk({.version = cib().version(), .ring = on_disk_.accepted.ring});
  }
  note(LogLevel::notice, "sync_done", "this node is synchronized with the cluster",
       {{"version", cib().version().text()}, {"dc", name_of(replica_.standing().front())}});
}

void Controller::State::sync_overdue() {
  if (awaits_configuration() && round() != nullptr && round()->complete()) {
    emit(clients_.refuse_held(
        "the stored configuration of this node is damaged, and no other member has provided one "
        "yet; nothing was changed. Start the other nodes"));
    begin_round(ballot_ + 1);
    return;
  }
  if (round() != nullptr) {
    go_on_without_silent();
  }
  if (departure_ && !synced()) {
    go_solo();
  } else if (is<Receiving>()) {
    note(LogLevel::warning, "sync_timeout",
         "timed out waiting for the cluster state; requesting it again");
    begin_round(ballot_ + 1);
  } else if (is<Joining>() && round()->silent().size() + 1 == view_.members.size()) {
    // Members of the first release that saw nobody come ignore a newcomer's low ballots.
    begin_round(ballot_ + kFarAhead);
  } else if (round() != nullptr) {
    arm(sync_watch, kSyncPatience);
  }
}

/// Who is silent is of no running cluster.
bool Controller::State::may_close_round() const {
  const auto* cluster = std::get_if<InCluster>(&phase_);
  if (cluster == nullptr || cluster->admission->round.has_rival(replica_.standing())) {
    return false;
  }
  const std::vector<std::uint32_t> silent = cluster->admission->round.silent();
  return std::none_of(silent.begin(), silent.end(),
                      [this](std::uint32_t id) { return contains(replica_.standing(), id); });
}

/// A newcomer that hangs must not stop those who work; one of ours that hangs is waited for.
void Controller::State::go_on_without_silent() {
  const std::vector<std::uint32_t> silent = round()->silent();
  std::string names;
  for (const std::uint32_t id : silent) {
    names += (names.empty() ? "" : " ") + name_of(id);
  }
  note(LogLevel::error, "join_stalled",
       "join is stalled because some members do not respond; their mainstayd may be hung",
       {{"silent", names}});
  if (may_close_round()) {
    if (supports(round()->level(), Feature::closable_rounds)) {
      send(EndRound{ballot_});
    } else {
      std::get<InCluster>(phase_).admission->overdue = true;
    }
  }
  if (!synced()) {
    emit(clients_.refuse_held(
        "this node is still joining the cluster and has received no response from " + names +
        "; nothing was changed"));
  }
}

}  // namespace mainstay::controller
