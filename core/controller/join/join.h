// SPDX-License-Identifier: Apache-2.0
// Views and joining. A view that only loses members needs no round. A new member, a restarted
// process or any offer begins a round: all members offer and compute the same decision, and the
// oldest winner sends its replica to the losers. Winners continue at the decision. Losers keep the
// messages that are ordered after it until they have the replica as of the decision.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/departure/departure.h"
#include "core/controller/quorum/authority.h"
#include "core/controller/storage/live_migrations.h"
#include "core/controller/storage/restart_recorder.h"

namespace mainstay::controller {

class Join {
 public:
  struct Parts {
    Place& place;
    Replica& replica;
    Transport& transport;
    Contact& contact;
    Authority& authority;
    LocalOperations& local;
    OwnAttributes& attributes;
    ConfigurationStorage& storage;
    LiveMigrations& migrations;
    RestartRecorder& recorder;
    Predecessor& predecessor;
    Clients& clients;
    FencingCoordinator& fencer;
    DesignatedController& dc;
    Departure& departure;
  };
  /// `instance` identifies this process. `level`: the highest protocol level that it understands.
  Join(Context& node, Parts parts, std::string instance, int level)
      : node_(node), parts_(parts), instance_(std::move(instance)), level_(level) {}

  void change_view(const model::View& view);
  void disconnect(const Disconnected& event);

  /// The member becomes a lost daemon. If that is this node, it joins again.
  void drop_silent(const MemberSilent& silent);

  void receive_offer(std::uint32_t from, const Offer& offer);
  /// This node does not answer that offer. Its next offer begins a new round for all members.
  void skip_offer(const Offer& offer) { ballot_ = std::max(ballot_, offer.ballot); }
  void end_round(const EndRound& end);
  using Kept = std::deque<std::pair<std::uint32_t, Envelope>>;
  /// If this node waits for the snapshot, it returns the messages that must be applied to it.
  Kept receive_snapshot(const Snapshot& snapshot);
  /// For any other message while this node is Receiving.
  void keep(std::uint32_t from, Envelope envelope);

  /// Whether this node has waited for the configuration of that member. It waits no longer.
  bool take_configuration_of(std::uint32_t member);
  /// Logs that this configuration was discarded, and has it saved.
  void save_diverged(std::string text, std::string why, LogFields fields = {});

  /// For Timer::listen.
  void offer_when_met();
  /// For Timer::sync_watch.
  void sync_overdue();

  /// For `status`: the members that the last round has not admitted.
  std::vector<std::string> notices() const;

  void check(Invariants& invariants) const;

 private:
  SyncRound* round();
  /// `is_restart_possible`: a daemon has just left, and its host has stayed.
  void begin_round(std::uint64_t ballot, bool is_restart_possible = false);
  void reset_joiner(const Member& self);
  bool all_hosts_are_there() const;
  bool has_all_nodes() const;
  bool can_resume() const;
  Offer make_offer() const;
  std::vector<std::string> started_to_offer() const;
  void log_view();
  void log_host_changes(const model::View& before);
  std::uint64_t view_fingerprint() const;
  void conclude_round(const std::vector<std::uint32_t>& silent = {});
  void note_too_old(const Exclusion& exclusion);
  bool refuse_again(std::uint32_t from, const Offer& offer);
  void withdraw();
  bool was_apart() const;
  void forget_cluster();
  void win_round(const SyncResult& result, const Exclusion& exclusion,
                 const std::vector<std::uint32_t>& silent,
                 const std::vector<std::uint32_t>& unsynced_nodes);
  void lose_round(const SyncResult& result, const std::vector<std::uint32_t>& unsynced_nodes);
  void keep_aside_if_diverged(const Replica& cluster, bool was_apart);
  void adopt_foreign_values(const Replica& cluster);
  void remove_members(const std::vector<std::uint32_t>& gone);
  void leave_cluster(OutOfCluster next, const std::string& why);
  void enter_cluster(bool knows_all, std::vector<std::uint32_t> unsynced_nodes,
                     std::uint32_t configuration_from);
  void rejoin_after_stall();
  bool go_on_without_silent();
  bool may_close(const SyncRound& round) const;

  Context& node_;
  Parts parts_;
  std::string instance_;
  int level_;
  std::uint64_t ballot_ = 0;               ///< highest seen
  std::map<std::uint32_t, int> timeouts_;  ///< of rounds, since each member's last offer
  bool is_withdrawn_ = false;              ///< from the last round
};

}  // namespace mainstay::controller
