// SPDX-License-Identifier: Apache-2.0
// The cluster's hosts and members at one point of the ordered history.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/time.h"

namespace mainstay::model {

/// A cluster node by corosync's nodeid (1 … 2^32-1) and its name in the nodelist.
struct Node {
  std::uint32_t id = 0;
  std::string name;
  bool operator==(const Node&) const = default;
};

/// A mainstayd in the process group. A member is a process, not a host: one that dies and is there
/// again before anybody was told is another member of the same id.
struct Member : Node {
  /// Changes whenever the process of this host left the group and one came. Compares only with
  /// views of the same membership: other hosts count otherwise.
  std::uint64_t life = 0;
  bool operator==(const Member&) const = default;
  bool same_process(const Member& other) const { return id == other.id && life == other.life; }
};

/// The votequorum(5) options that decide which other partitions can have quorum later.
struct QuorumOptions {
  bool two_node = false;
  bool wait_for_all = false;       ///< two_node implies it unless it is turned off
  std::uint32_t device_votes = 0;  ///< 0 without a quorum device
  /// last_man_standing or allow_downscale: corosync lowers the expected votes when nodes leave.
  bool shrinks = false;
  std::uint32_t tie_breaker = 0;  ///< the ID of the node that auto_tie_breaker prefers; 0: none
  bool operator==(const QuorumOptions&) const = default;
};

/// One agreed state of the cluster, handed on only when CPG and quorum name the same ring.
struct View {
  std::uint64_t ring_seq = 0;  ///< grows with every ring; 0 in standalone
  bool quorate = false;
  std::vector<Node> hosts;  ///< hosts whose corosync is in the ring, sorted by id
  std::vector<Member>
      members;  ///< one for each host that has any (a subset of hosts), sorted by id
  std::vector<Node> configured;  ///< every host of the nodelist, sorted by id
  /// Of those configured hosts that have another number of votes than one.
  std::map<std::uint32_t, std::uint32_t> votes = {};
  /// How long the cluster engine may need to bring hosts into one ring that can reach each other.
  Duration gathering{0};
  QuorumOptions quorum = {};
  bool operator==(const View&) const = default;

  std::uint64_t votes_of(std::uint32_t host) const {
    const auto found = votes.find(host);
    return found == votes.end() ? 1 : found->second;
  }
  std::uint64_t all_votes() const {
    std::uint64_t sum = 0;
    for (const Node& node : configured) {
      sum += votes_of(node.id);
    }
    return sum;
  }
};

}  // namespace mainstay::model
