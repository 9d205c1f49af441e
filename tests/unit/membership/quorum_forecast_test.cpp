// SPDX-License-Identifier: Apache-2.0
#include "core/membership/quorum_forecast.h"

#include <gtest/gtest.h>

namespace mainstay::membership {
namespace {

/// node1 is the local node.
QuorumFacts partition_of(std::uint32_t nodes, std::uint32_t quorum) {
  QuorumFacts facts;
  facts.self_id = 1;
  facts.total_votes = nodes;
  facts.quorum = quorum;
  facts.quorate = nodes >= quorum;
  for (std::uint32_t id = 1; id <= nodes; ++id) {
    facts.hosts.push_back({.id = id, .name = "node" + std::to_string(id), .votes = 1, .flags = {}});
  }
  return facts;
}

TEST(QuorumForecast, FindsTheStopThatLosesQuorum) {
  EXPECT_FALSE(loses_quorum(partition_of(3, 2), {"node2"}));
  EXPECT_TRUE(loses_quorum(partition_of(3, 2), {"node2", "node3"}));
  EXPECT_TRUE(loses_quorum(partition_of(2, 2), {"node2"}));
  EXPECT_TRUE(loses_quorum(partition_of(2, 2), {kLocalNode}));
}

TEST(QuorumForecast, IgnoresStopsThatChangeNothingForOthers) {
  EXPECT_FALSE(loses_quorum(partition_of(2, 2), {"node3"}));
  EXPECT_FALSE(loses_quorum(partition_of(2, 2), {kLocalNode, "node2"}));
  EXPECT_FALSE(loses_quorum(partition_of(2, 3), {"node2"}));
}

TEST(QuorumForecast, CountsTwoNodeModeAndTheQuorumDevice) {
  EXPECT_FALSE(loses_quorum(partition_of(2, 1), {"node2"}));
  QuorumFacts with_device = partition_of(2, 2);
  ++with_device.total_votes;
  EXPECT_FALSE(loses_quorum(with_device, {"node2"}));
}

}  // namespace
}  // namespace mainstay::membership
