// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/votequorum.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace mainstay::simulation {

Votequorum::Votequorum(std::string mode, NodeSet nodelist, std::size_t votes_of_node1)
    : mode_(std::move(mode)), nodelist_(std::move(nodelist)), votes_of_node1_(votes_of_node1) {}

std::size_t Votequorum::votes_of(const NodeSet& nodes) const {
  return nodes.size() + (nodes.contains(1) ? votes_of_node1_ - 1 : 0);
}

model::QuorumOptions Votequorum::options() const {
  return {.two_node = is_two_node(),
          .wait_for_all = (is_two_node() && mode_ == "two_node") || mode_ == "last_man_standing",
          .device_votes = mode_ == "device" ? 1U : 0U,
          .shrinks = mode_ == "last_man_standing"};
}

void Votequorum::reload(const NodeSet& nodelist) {
  nodelist_ = nodelist;
  for (auto& [id, voter] : voters_) {
    voter.expected_votes = votes_of(nodelist_);
  }
}

void Votequorum::start(NodeId id) {
  voters_[id] = {.expected_votes = votes_of(nodelist_), .quorate = false};
  device_vote_.erase(id);
}

/// The largest partition wins. In a tie the vote stays where it is, or goes to the lowest id.
void Votequorum::assign_device_vote(const std::vector<NodeSet>& partitions) {
  const auto rank = [this](const NodeSet& partition) {
    const bool has_vote =
        std::ranges::any_of(partition, [this](NodeId id) { return device_vote_.contains(id); });
    return std::tuple(partition.size(), has_vote, -static_cast<int>(*partition.begin()));
  };
  device_vote_ = partitions.empty() ? NodeSet{} : std::ranges::max(partitions, {}, rank);
}

bool Votequorum::has_enough_votes(const NodeSet& ring, std::size_t expected) const {
  if (mode_ == "device") {
    return 2 * (votes_of(ring) + (ring == device_vote_ ? 1 : 0)) > expected + 1;
  }
  const bool wins_tie = mode_ == "auto_tie_breaker" && 2 * votes_of(ring) == expected &&
                        ring.contains(*nodelist_.begin());
  return is_two_node() || wins_tie || 2 * votes_of(ring) > expected;
}

bool Votequorum::decide(const NodeSet& ring) {
  // Joining nodes adopt the expected votes of a quorate partition, and skip wait_for_all.
  const bool was_quorate =
      std::ranges::any_of(ring, [this](NodeId id) { return voters_.at(id).quorate; });
  std::size_t expected = votes_of(ring);
  for (const NodeId id : ring) {
    if (const Voter& voter = voters_.at(id); voter.quorate == was_quorate) {
      expected = std::max(expected, voter.expected_votes);
    }
  }
  const bool waits_for_all = options().wait_for_all && !was_quorate;
  const bool quorate =
      waits_for_all ? votes_of(ring) == expected : has_enough_votes(ring, expected);
  for (const NodeId id : ring) {
    voters_.at(id) = {.expected_votes = expected, .quorate = quorate};
  }
  return quorate;
}

void Votequorum::force(const NodeSet& ring) {
  for (const NodeId id : ring) {
    voters_.at(id) = {.expected_votes = votes_of(ring), .quorate = true};
  }
}

void Votequorum::window_expired(const NodeSet& ring) {
  for (const NodeId id : ring) {
    if (Voter& voter = voters_.at(id); mode_ == "last_man_standing" && voter.quorate) {
      voter.expected_votes = votes_of(ring);
    }
  }
}

}  // namespace mainstay::simulation
