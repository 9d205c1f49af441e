// SPDX-License-Identifier: Apache-2.0
// The quorum rules of votequorum(5), and of a quorum device with the ffsplit algorithm.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/model/view.h"
#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

class Votequorum {
 public:
  /// `mode` is "two_node", "two_node_without_wait", "majority", "device", "auto_tie_breaker" or
  /// "last_man_standing". Every node but node1 has one vote.
  Votequorum(std::string mode, NodeSet nodelist, std::size_t votes_of_node1);

  const NodeSet& nodelist() const { return nodelist_; }
  std::size_t votes_of(const NodeSet& nodes) const;
  model::QuorumOptions options() const;
  void reload(const NodeSet& nodelist);
  /// corosync starts on the node, without any memory of earlier quorum.
  void start(NodeId id);

  /// The quorum device votes for one of the partitions that reach it.
  void assign_device_vote(const std::vector<NodeSet>& partitions);
  /// Decides on a complete ring, and records the decision on its members.
  bool decide(const NodeSet& ring);
  /// An administrator cancels wait_for_all, and lowers the expected votes to those of the ring.
  void force(const NodeSet& ring);
  /// The ring has lasted for last_man_standing_window.
  void window_expired(const NodeSet& ring);

 private:
  struct Voter {
    std::size_t expected_votes = 0;
    bool quorate = false;
  };

  bool is_two_node() const { return mode_.starts_with("two_node") && nodelist_.size() == 2; }
  bool has_enough_votes(const NodeSet& ring, std::size_t expected) const;

  std::string mode_;
  NodeSet nodelist_;
  std::size_t votes_of_node1_;
  std::map<NodeId, Voter> voters_;
  NodeSet device_vote_;
};

}  // namespace mainstay::simulation
