// SPDX-License-Identifier: Apache-2.0
// The connection over a link that says what it is told to; over corosync as it behaves:
// tests/simulation.
#include "core/membership/connection.h"

#include <gtest/gtest.h>

#include <deque>

namespace mainstay::membership {
namespace {

using std::chrono::hours;

const Process kUs{1, 100};
const RingId kRing{1, 4};
const RingId kNext{1, 8};

class ScriptedLink final : public Link {
 public:
  Process self() const override { return kUs; }
  Result<Sent> join() override { return answer; }
  Result<Sent> leave() override { return answer; }
  Result<Sent> send(std::string_view payload) override {
    if (answer && *answer == Sent::sent) {
      sent.emplace_back(payload);
    }
    return answer;
  }
  Result<std::optional<CpgEvent>> take_cpg() override {
    if (cpg.empty()) {
      return std::optional<CpgEvent>();
    }
    std::optional<CpgEvent> event(std::move(cpg.front()));
    cpg.pop_front();
    return event;
  }
  Result<std::vector<QuorumChanged>> take_quorum() override { return std::exchange(quorum, {}); }
  Result<bool> take_configuration_changed() override { return has_new_configuration; }
  Result<Configuration> configuration() override { return configured; }

  std::deque<CpgEvent> cpg;
  std::vector<QuorumChanged> quorum;
  std::vector<std::string> sent;
  Result<Sent> answer = Sent::sent;
  bool has_new_configuration = false;
  Result<Configuration> configured =
      Configuration{.nodes = {{1, "alpha"}, {2, "beta"}}, .timeout = Duration{5'000}};
};

class ConnectionTest : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(connection.begin(now));
    link.quorum = {{kRing, true}};
    link.cpg = {GroupChanged{.members = {kUs}, .joined = {kUs}}, RingChanged{kRing, {1}}};
    ASSERT_TRUE(connection.read_quorum(now));
    ASSERT_TRUE(connection.read_cpg(now));
    ASSERT_EQ(reported, std::vector<std::string>{"view 4"});
  }

  TimePoint now{hours{1}};
  ScriptedLink link;
  std::vector<std::string> reported;
  Duration gathering{0};
  Connection connection{
      link,
      {.on_view =
           [this](const model::View& view) {
             reported.push_back("view " + std::to_string(view.ring_seq));
             gathering = view.gathering;
           },
       .on_message = [this](std::uint32_t,
                            std::string_view payload) { reported.emplace_back(payload); }}};
};

TEST_F(ConnectionTest, AViewSaysHowLongCorosyncMayNeed) {
  EXPECT_EQ(gathering, Duration{5'000});
}

TEST_F(ConnectionTest, QuorumThatTakesLongIsWaitedForAndNothingOvertakesIt) {
  link.cpg = {RingChanged{kNext, {1, 2}}, Message{1, "behind"}};
  ASSERT_TRUE(connection.read_cpg(now));
  EXPECT_FALSE(connection.reads_cpg());
  now += hours{1};
  ASSERT_TRUE(connection.wake(now)) << "leaving would not help";
  EXPECT_EQ(connection.wakes_at(), std::nullopt) << "complained once";
  link.quorum = {{kNext, true}};
  ASSERT_TRUE(connection.read_quorum(now));
  ASSERT_TRUE(connection.read_cpg(now));
  EXPECT_EQ(reported, (std::vector<std::string>{"view 4", "view 8", "behind"}));
}

TEST_F(ConnectionTest, WhatCorosyncDoesNotTakeIsSentAgainBeforeAnythingElse) {
  link.answer = Link::Sent::try_again;
  ASSERT_TRUE(connection.send("first", now));
  EXPECT_FALSE(connection.takes_more());
  ASSERT_TRUE(connection.wake(now));
  EXPECT_FALSE(connection.takes_more()) << "not yet";
  link.answer = Link::Sent::sent;
  now = connection.wakes_at().value();
  ASSERT_TRUE(connection.wake(now));
  EXPECT_TRUE(connection.takes_more());
  EXPECT_EQ(link.sent, std::vector<std::string>{"first"});
  EXPECT_EQ(connection.wakes_at(), std::nullopt);
}

TEST_F(ConnectionTest, ADaemonThatIsPutOutOfTheGroupKnows) {
  link.cpg = {GroupChanged{.members = {{2, 200}}, .joined = {}}};
  EXPECT_FALSE(connection.read_cpg(now));
}

TEST_F(ConnectionTest, OnlyTheSecondDaemonOfAHostGivesWay) {
  link.cpg = {GroupChanged{.members = {kUs, {1, 101}}, .joined = {{1, 101}}}};
  EXPECT_TRUE(connection.read_cpg(now));
  ScriptedLink second;
  Connection late(second, {.on_view = [](const auto&) {}, .on_message = [](auto, auto) {}});
  ASSERT_TRUE(late.begin(now));
  second.cpg = {GroupChanged{.members = {{1, 99}, kUs}, .joined = {kUs}}};
  const Status refused = late.read_cpg(now);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Errc::already_exists);
}

TEST_F(ConnectionTest, LeavingIsTriedUntilCorosyncTakesIt) {
  link.answer = Link::Sent::try_again;
  ASSERT_TRUE(connection.leave(now));
  EXPECT_FALSE(connection.left());
  link.answer = Link::Sent::sent;
  ASSERT_TRUE(connection.wake(connection.wakes_at().value()));
  EXPECT_TRUE(connection.left());
}

TEST_F(ConnectionTest, JoiningIsRepeatedWhileCorosyncFormsARing) {
  ScriptedLink busy;
  busy.answer = Link::Sent::try_again;
  Connection joining(busy, {});
  ASSERT_TRUE(joining.begin(now));
  const TimePoint first = joining.wakes_at().value();
  ASSERT_TRUE(joining.wake(now));
  EXPECT_EQ(joining.wakes_at(), first) << "not due yet";
  ASSERT_TRUE(joining.wake(first));
  const TimePoint second = joining.wakes_at().value();
  EXPECT_GT(second, first);
  busy.answer = Link::Sent::sent;
  ASSERT_TRUE(joining.wake(second));
  EXPECT_EQ(joining.wakes_at(), std::nullopt);
}

TEST_F(ConnectionTest, ARequestThatCorosyncFailsEndsTheConnection) {
  const Error lost = fail(Errc::unavailable, "corosync has ended");
  Connection joining(link, {});
  link.answer = Link::Sent::try_again;
  ASSERT_TRUE(joining.begin(now));
  link.answer = lost;
  EXPECT_FALSE(joining.wake(joining.wakes_at().value()));
  EXPECT_FALSE(Connection(link, {}).begin(now));
  EXPECT_FALSE(connection.send("payload", now));
  EXPECT_FALSE(connection.leave(now));
}

TEST_F(ConnectionTest, AnUnreadableConfigurationEndsTheConnection) {
  link.configured = fail(Errc::unavailable, "corosync has ended");
  EXPECT_TRUE(connection.read_configuration()) << "it has not changed";
  link.has_new_configuration = true;
  EXPECT_FALSE(connection.read_configuration());
  EXPECT_FALSE(Connection(link, {}).begin(now));
}

TEST_F(ConnectionTest, ALeavingDaemonReceivesNoFurtherMessageOrView) {
  ASSERT_TRUE(connection.leave(now));
  link.cpg = {Message{2, "late"}, GroupChanged{.members = {kUs, {2, 200}}, .joined = {{2, 200}}},
              GroupChanged{.members = {{2, 200}}, .joined = {}}, Message{2, "later"}};
  EXPECT_TRUE(connection.read_cpg(now));
  EXPECT_EQ(reported, std::vector<std::string>{"view 4"});
}

TEST_F(ConnectionTest, AWaitForQuorumDoesNotDelayAPayload) {
  link.cpg = {RingChanged{kNext, {1, 2}}};
  ASSERT_TRUE(connection.read_cpg(now));
  link.answer = Link::Sent::try_again;
  ASSERT_TRUE(connection.send("payload", now));
  EXPECT_LT(connection.wakes_at().value(), now + Duration{1'000});
}

}  // namespace
}  // namespace mainstay::membership
