// SPDX-License-Identifier: Apache-2.0
// The cluster nodes in a replica: which are members, lost, down or fenced. This class alone writes
// their node_state and their entries in the list of nodes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/controller/replica/configurations.h"
#include "core/controller/wire/messages.h"

namespace mainstay::controller {

/// A member in the replica.
struct Member {
  std::string name;
  std::string session;  ///< changes when the member joins again
  bool leaving = false;
  bool operator==(const Member&) const = default;
};

class ClusterNodes {
 public:
  ClusterNodes(ReplicatedCib& cib, Configurations& configurations)
      : cib_(cib), configurations_(configurations) {}

  /// The members by seniority, without those that were fenced and still run. The first is the DC.
  const std::vector<std::uint32_t>& seniority() const { return seniority_; }
  const std::map<std::uint32_t, Member>& members() const { return members_; }
  /// Members that are gone while their host is in the ring: what they ran is left alone until they
  /// are back or given up.
  const std::map<std::uint32_t, Member>& lost() const { return lost_; }
  /// Nodes that were fenced or left cleanly, and have not joined since.
  const std::set<std::uint32_t>& down() const { return down_; }
  /// The names of nodes that were fenced and have not shown since that they run nothing.
  const std::set<std::string>& fenced() const { return fenced_; }
  /// Grows with every member that joins.
  std::uint64_t admissions() const { return admissions_; }
  /// Whether the member replaced another mainstayd on the same boot when it joined.
  bool has_restarted(std::uint32_t member) const { return restarted_.contains(member); }
  const QuorumInfo& quorum_info() const { return quorum_info_; }
  /// One of members(), or null.
  const Member* find(const std::string& name) const;
  /// Whether that cluster node is a member or one of lost().
  bool is_present(const std::string& name) const;
  /// Whether the cluster has followed the node's attributes up to now.
  bool is_tracked(std::uint32_t id) const;
  /// Whether what a member ran may keep running after the member has gone.
  bool stays_behind(const Member& member) const;

  // Joining and leaving

  /// Keeps only what is known of nodes that are down or fenced.
  void forget_cluster();
  /// Writes the node_state of a member.
  void mark_online(std::uint32_t id, const Member& member);
  void add(std::uint32_t id, const Member& member, bool has_restarted);
  void stand_alone(std::uint32_t id, const Member& self);
  /// For the result of a join round. A member may have been fenced since its offer.
  void set_seniority(std::vector<std::uint32_t> seniority);
  const Member& set_leaving(std::uint32_t id);
  /// None if it is not a member.
  std::optional<Member> remove(std::uint32_t id);
  void take_as_lost(std::uint32_t id, const Member& member) { lost_[id] = member; }
  void take_as_gone(std::uint32_t id, const Member& member);
  /// For a node that this cluster has never seen and that is known to run nothing.
  void take_as_down(const model::Node& node);
  /// See Replica::miss().
  void miss(std::uint32_t id);

  // QuorumInfo and the configuration

  void set_quorum_info(const QuorumInfo& quorum_info);
  void forget_quorum_info() { quorum_info_ = {}; }
  /// Writes the nodes of the QuorumInfo into the CIB. Errors: one of them cannot be added.
  Status record_hosts(WallTime sent);
  /// A client's edit may have changed the status.
  void review_status();
  /// A client has changed the configuration.
  void review_configuration(WallTime sent);

  // Fencing

  /// Ends the membership of the target, whose messages are void from now on. False if the target
  /// has joined again since `session`. `is_cut_off`: the cluster has fabric devices.
  bool expel(const std::string& target, const std::string& session, bool is_cut_off);
  void mark_fenced(const std::string& target);
  /// For a fenced member that still runs resources.
  void write_off(std::uint32_t id);
  void learn_of_fencings(const std::set<std::string>& nodes) {
    fenced_.insert(nodes.begin(), nodes.end());
  }
  /// False if the node is not in fenced().
  bool forget_fencing(const std::string& name) { return fenced_.erase(name) > 0; }

  void code(Codec& codec);
  void check(Invariants& invariants) const;
  /// This reads the CIB's tree.
  void check_against_cib(Invariants& invariants) const;

 private:
  void note_down_nodes();
  void suspect(std::uint32_t id, const std::string& name);
  bool is_written_off(const std::string& node) const;
  Status list_node(const model::Node& node, WallTime sent);
  void update_presence(const model::Node& node, bool present, WallTime sent);

  ReplicatedCib& cib_;
  Configurations& configurations_;
  std::vector<std::uint32_t> seniority_;
  std::map<std::uint32_t, Member> members_;
  std::map<std::uint32_t, Member> lost_;
  std::set<std::uint32_t> restarted_;
  std::set<std::uint32_t> known_;       ///< hosts that have a node_state
  std::set<std::uint32_t> configured_;  ///< in the last QuorumInfo, whatever the view has become
  std::set<std::uint32_t> down_;        ///< derived from the CIB, so that reading it wakes no CIB
  std::set<std::string> fenced_;
  QuorumInfo quorum_info_;
  std::uint64_t admissions_ = 0;
};

bool lists_host(const std::vector<model::Node>& nodes, std::uint32_t id);

}  // namespace mainstay::controller
