// SPDX-License-Identifier: Apache-2.0
// The permissions of this partition. corosync's quorum counts hosts, so it proves neither that the
// members have all acknowledged changes nor, with two_node, that no other partition is at work.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/controller/context/context.h"
#include "core/controller/quorum/votes.h"

namespace mainstay::controller {

class Authority {
 public:
  Authority(Context& node, Place& place)
      : node_(node), place_(place), began_empty_(has_no_configuration(node.replica())) {}

  /// See StoreLost. It ends when the partition has all changes.
  void lose_store() { store_lost_ = true; }
  bool is_store_lost() const { return store_lost_; }
  /// Whether its store proves which changes were acknowledged. An empty store may be a lost one.
  bool is_witness() const { return !store_lost_ && !began_empty_; }
  /// Whether this node has no configuration with which it could begin a cluster.
  bool awaits_configuration() const { return store_lost_ && !place_.was_in_cluster(); }
  /// The members that offered a lost store in the last round.
  void set_members_without_store(NodeIds members) { without_store_ = std::move(members); }

  /// Hosts that contribute to the quorum and whose mainstayd may have acknowledged changes that no
  /// member has. Also hosts whose mainstayd was silent when this cluster began: they may run
  /// anything.
  std::vector<std::string> silent_hosts() const;
  /// The message that this node would publish as the DC. It may arm Timer::silent_host.
  QuorumInfo expected_quorum_info();
  /// Takes the DC's QuorumInfo. False if it is about another view, and void.
  bool accept(const QuorumInfo& quorum_info);
  /// Call it before the view of a member is replaced by `next`. `after_gap`: this host has missed
  /// rings, so it may have been stalled while others continued.
  void review(const model::View& next, bool after_gap);
  /// Whether this cluster runs with a quorum that an administrator has forced.
  bool is_forced() const;
  /// Call it after a QuorumInfo. A majority ends the forcing.
  void review_forcing();
  /// For `status`.
  std::vector<std::string> notices() const;
  /// See ClusterInfo::may_restart.
  bool may_restart() const;

 private:
  NodeIds active_members() const;
  bool has_all_changes() const;
  bool is_confirmed() const;
  bool hides_resources(std::uint32_t id) const;
  bool waits_for_silent_hosts();
  void take_authority_from(const QuorumInfo& quorum_info);

  Context& node_;
  Place& place_;
  bool began_empty_;
  bool was_forced_ = false;  ///< at the last QuorumInfo; reading it wakes no CIB
  bool store_lost_ = false;
  NodeIds without_store_;
};

}  // namespace mainstay::controller
