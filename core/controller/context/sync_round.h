// SPDX-License-Identifier: Apache-2.0
// One round that selects the cluster's state. Every member offers its state, and all compute the
// same result from the same offers. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/controller/replica/replica.h"
#include "core/controller/wire/messages.h"

namespace mainstay::controller {

struct SyncResult {
  std::uint64_t round = 0;                  ///< names the snapshot that belongs to it
  std::vector<std::uint32_t> winners;       ///< have the cluster's state
  std::map<std::uint32_t, Member> joiners;  ///< They begin a session. At a cluster's first start,
                                            ///< they may also be winners. Their names are unique.
  std::vector<std::uint32_t> seniority;     ///< oldest first
  std::uint32_t sender = 0;                 ///< sends the snapshot; 0 if none is needed
  bool quorate = false;                     ///< the winners' cluster had quorum
  bool is_new_cluster = false;              ///< no member came from a running cluster
  cib::Accepted accepted;                   ///< see Replica
  int level = 0;                            ///< the cluster's protocol level from here on
  std::map<std::uint32_t, RestartRecord> restarts;  ///< of joiners
  /// Nodes that a loser has fenced. A winner that is not confirmed may be one of them.
  std::set<std::string> fenced;
  /// Joiners that an earlier cluster may have fenced while their resources kept running.
  std::set<std::string> suspects;
  /// The same for confirmed winners. They know better if they have seen the node before.
  std::set<std::string> suspects_if_unseen;
  std::map<std::uint32_t, std::vector<std::string>> started;  ///< of joiners; see Offer
  std::map<std::string, std::string> idle_remotes;            ///< see IdleRemotes
  std::set<std::uint32_t> without_store;                      ///< see StoreLost
  std::set<std::uint32_t> survivors;  ///< the joiners that were members before on this boot
  /// The only winner continues from the snapshot of its previous daemon.
  bool resumes = false;
  cib::Lineage lineage;  ///< of the winners
  /// The member whose configuration replaces that of the winners; 0 if theirs stays.
  std::uint32_t configuration_from = 0;
  cib::Lineage chosen_lineage;  ///< of that member
};

struct Exclusion {
  std::map<std::uint32_t, Offer> members;  ///< These must be upgraded.
  /// A member with an older release is a winner, and will admit all others. The newer daemons must
  /// then stay outside.
  bool is_impossible = false;
};

class SyncRound {
 public:
  SyncRound(std::uint64_t ballot, std::vector<std::uint32_t> members)
      : ballot_(ballot), members_(std::move(members)) {}

  std::uint64_t ballot() const { return ballot_; }
  void add(std::uint32_t from, const Offer& offer) { offers_[from] = offer; }
  bool complete() const;
  /// Members whose offer is missing.
  std::vector<std::uint32_t> silent() const;
  bool has_offer_of(std::uint32_t member) const { return offers_.contains(member); }
  /// The round is about those who have offered.
  void pass_over_silent();
  /// A member is too old if it lacks kOldestLevel or the level of the winners. Unless that is
  /// impossible, the round continues without the older members. They lose it by their own
  /// computation, and wait for a snapshot that never comes.
  Exclusion exclude_too_old();
  /// Whether an offer came from another running cluster than that of `seniority`.
  bool has_rival(const std::vector<std::uint32_t>& seniority) const;
  /// Whether an offer came from a running cluster that still has this member.
  bool is_in_offered_cluster(std::uint32_t member) const;
  /// Whose state wins: of a quorate cluster, else of those who know the last configuration that
  /// most nodes had, else the newest configuration, else of a running cluster, else of the most
  /// members, else the most updates, else the lowest id. A higher admin_epoch comes before all but
  /// the first.
  ///
  /// The configuration is that of the winners, with two exceptions. That of a cluster with a forced
  /// quorum yields only to a higher admin_epoch and to a quorum that was not forced. And no
  /// configuration wins against its own descendant.
  ///
  /// The level is that of the winners. It rises when all configured nodes offer a higher one.
  SyncResult decide() const;

 private:
  void add_joiners(SyncResult& result) const;

  std::uint64_t ballot_;
  std::vector<std::uint32_t> members_;
  std::map<std::uint32_t, Offer> offers_;
  bool has_passed_over_ = false;
};

}  // namespace mainstay::controller
