// SPDX-License-Identifier: Apache-2.0
// Which disks must hold a change, for each of votequorum's options.
#include "core/controller/storage/durability.h"

#include <gtest/gtest.h>

namespace mainstay::controller {
namespace {

model::View cluster_of(std::uint32_t nodes, model::QuorumOptions options = {}) {
  model::View view;
  view.quorum = options;
  for (std::uint32_t id = 1; id <= nodes; ++id) {
    view.configured.push_back({id, "node" + std::to_string(id)});
  }
  return view;
}

TEST(Durability, AStrictMajorityIsEnough) {
  EXPECT_TRUE(reaches_every_quorum(cluster_of(1), {1}, {}));
  EXPECT_TRUE(reaches_every_quorum(cluster_of(3), {1, 3}, {}));
  EXPECT_FALSE(reaches_every_quorum(cluster_of(3), {1}, {2, 3}));
  EXPECT_TRUE(reaches_every_quorum(cluster_of(4), {1, 2, 3}, {}));
  EXPECT_FALSE(reaches_every_quorum(cluster_of(4), {1, 2}, {3, 4}));  // auto_tie_breaker
}

TEST(Durability, OneOfTwoIsEnoughOnlyIfTheOtherIsDownAndMustWaitForIt) {
  const model::View waiting = cluster_of(2, {.two_node = true, .wait_for_all = true});
  EXPECT_FALSE(reaches_every_quorum(waiting, {1}, {}));
  EXPECT_TRUE(reaches_every_quorum(waiting, {1}, {2}));
  EXPECT_FALSE(reaches_every_quorum(cluster_of(2, {.two_node = true}), {1}, {2}));
  EXPECT_FALSE(reaches_every_quorum(cluster_of(2, {.device_votes = 1}), {1}, {2}));
  EXPECT_TRUE(reaches_every_quorum(cluster_of(2, {.device_votes = 1}), {1, 2}, {}));
}

TEST(Durability, ADeviceThatMakesOneNodeQuorateRequiresAllDisks) {
  const model::View last_man = cluster_of(3, {.device_votes = 2});
  EXPECT_FALSE(reaches_every_quorum(last_man, {1, 2}, {3}));
  EXPECT_TRUE(reaches_every_quorum(last_man, {1, 2, 3}, {}));
}

TEST(Durability, VotesCountAndNotNodes) {
  model::View view = cluster_of(3);
  view.votes[3] = 3;
  EXPECT_FALSE(reaches_every_quorum(view, {1, 2}, {}));
  EXPECT_TRUE(reaches_every_quorum(view, {3}, {}));
}

}  // namespace
}  // namespace mainstay::controller
