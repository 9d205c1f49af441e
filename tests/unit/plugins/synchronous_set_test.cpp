// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/synchronous_set.h"

#include <gtest/gtest.h>

namespace mainstay::postgresql {
namespace {

constexpr Replica kClose{.flushed = 10, .is_close = true};
constexpr Replica kLagging{.flushed = 1, .is_close = false};

SynchronousSet written(const SynchronousSet& set, Mode mode, const Primary& server) {
  return std::get<step::Write>(next_step({set, 1}, mode, "a", server)).set;
}

TEST(SynchronousSetSteps, AReplicaBecomesAMemberInOrder) {
  RecordedSet record{{"a", {"a"}}, 1};
  Primary server{.configured = {}, .barrier = {}, .replicas = {{"b", kClose}}};
  const auto next = [&] { return next_step(record, Mode::sync, "a", server); };
  record = {std::get<step::Write>(next()).set, 2};
  EXPECT_EQ(record.candidates, Nodes{"b"});
  server.configured = std::get<step::Configure>(next()).list;
  EXPECT_EQ(server.configured, WaitList{{"b"}});
  EXPECT_TRUE(std::holds_alternative<step::Confirm>(next()));
  server.barrier = {.version = 1, .position = 5};
  EXPECT_TRUE(std::holds_alternative<step::Confirm>(next()));
  server.barrier = {.version = 2, .position = 11};
  EXPECT_TRUE(std::holds_alternative<step::None>(next()));
  server.replicas["b"].flushed = 11;
  EXPECT_EQ(std::get<step::Write>(next()).set, (SynchronousSet{"a", {"a", "b"}}));
}

TEST(SynchronousSetSteps, ALaggingReplicaStaysOnlyIfCommitsWaitForIt) {
  const Primary server{.configured = {{"b"}}, .barrier = {}, .replicas = {{"b", kLagging}}};
  EXPECT_TRUE(std::holds_alternative<step::None>(
      next_step({{"a", {"a", "b"}}, 1}, Mode::sync, "a", server)));
  EXPECT_EQ(written({"a", {"a", "b"}, {}, false}, Mode::async, server).members, Nodes{"a"});
}

TEST(SynchronousSetSteps, StrictModeBlocksCommitsWithoutAReplica) {
  const Primary server{.configured = {{"b"}}, .barrier = {}, .replicas = {}};
  const SynchronousSet alone = written({"a", {"a", "b"}}, Mode::strict, server);
  EXPECT_TRUE(may_replace_data(alone, "b"));
  EXPECT_TRUE(commits_wait_for(alone, Mode::strict).is_blocked);
  EXPECT_EQ(commits_wait_for(alone, Mode::sync), WaitList{});
}

TEST(SynchronousSetSteps, AChangeOfTheModeIsRecordedFirst) {
  const Primary server{.configured = {{"b"}}, .barrier = {}, .replicas = {{"b", kClose}}};
  const SynchronousSet relaxed = written({"a", {"a", "b"}}, Mode::async, server);
  EXPECT_EQ(relaxed, (SynchronousSet{"a", {"a", "b"}, {}, false}));
  EXPECT_EQ(promotion_score(relaxed, Mode::async, "b"), 100);
  EXPECT_EQ(promotion_score(relaxed, Mode::sync, "b"), std::nullopt);
  EXPECT_EQ(written(relaxed, Mode::sync, server), (SynchronousSet{"a", {"a"}, {"b"}}));
  EXPECT_EQ(after_promotion(relaxed, Mode::sync, "a", {"b"}), (SynchronousSet{"a", {"a"}}));
}

TEST(SynchronousSetSteps, APromotionKeepsTheMembersThatRespond) {
  const SynchronousSet set{"a", {"a", "b", "c"}, {"d"}};
  EXPECT_GT(promotion_score(set, Mode::sync, "a"), promotion_score(set, Mode::sync, "b"));
  EXPECT_EQ(after_promotion(set, Mode::sync, "b", {"c", "d"}), (SynchronousSet{"b", {"b", "c"}}));
  EXPECT_EQ(after_promotion(set, Mode::sync, "d", {"c"}), std::nullopt);
}

}  // namespace
}  // namespace mainstay::postgresql
