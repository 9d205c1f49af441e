// SPDX-License-Identifier: Apache-2.0
// One controller with events or transitions that no simulated cluster produces.
#include "core/controller/controller.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>

#include "core/controller/wire/transport.h"
#include "tests/support/cib_builder.h"

namespace mainstay::controller {
namespace {

using ::testing::ElementsAre;

model::GraphAction action_on(const std::string& node, const std::string& task, int id = 0) {
  model::GraphAction action;
  action.id = id;
  action.kind = model::ActionKind::resource;
  action.resource = "A";
  action.task = task;
  action.node = node;
  action.runnable = true;
  return action;
}

/// A cluster of one node, which receives its own messages. No action ever ends.
class SoleMember : public ::testing::Test {
 protected:
  SoleMember() {
    const model::Node self{1, "node1"};
    handle(ViewChanged{{.ring_seq = 1,
                        .quorate = true,
                        .hosts = {self},
                        .members = {{self, 1}},
                        .configured = {self}}});
  }

  void handle(const Event& event) {
    for (const Effect& effect : node_.handle(event, now_)) {
      if (const auto* sent = std::get_if<Broadcast>(&effect)) {
        in_transit_.push_back(sent->payload);
      } else if (const auto* run = std::get_if<RunAction>(&effect)) {
        begun_.push_back(run->request.action);
      } else if (const auto* armed = std::get_if<ArmTimer>(&effect)) {
        timers_[armed->timer] = armed->due;
      } else if (const auto* cancelled = std::get_if<CancelTimer>(&effect)) {
        timers_.erase(cancelled->timer);
      } else if (std::holds_alternative<ListStarted>(effect)) {
        ++listings_;
      } else if (const auto* saved = std::get_if<SaveRestartRecord>(&effect)) {
        restart_record_ = saved->record;
      }
    }
    Invariants invariants;
    node_.check(invariants);
    EXPECT_TRUE(invariants.violations().empty()) << invariants.violations().front().statement;
  }
  void deliver_one() {
    handle(MessageArrived{1, in_transit_.front()});
    in_transit_.pop_front();
  }
  void deliver_all() {
    while (!in_transit_.empty()) {
      deliver_one();
    }
  }

  void advance(Duration time) {
    now_.steady += time;
    for (const auto& [timer, due] : std::map(timers_)) {
      if (due <= now_.steady && timers_.erase(timer) > 0) {
        handle(TimerFired{timer});
      }
    }
    deliver_all();
  }
  bool cib_has(const std::string& text) const {
    return node_.cib().text().find(text) != std::string::npos;
  }

  Now now_;
  int listings_ = 0;
  std::string restart_record_;
  std::map<std::uint64_t, TimePoint> timers_;
  /// The scheduler returns `graph_`, whatever the CIB is.
  model::TransitionGraph graph_;
  int plans_ = 0;
  Controller node_{{1, "node1"},
                   test::Cib{.epoch = 1, .resources = {test::primitive("A")}}.document(),
                   "node1#1",
                   [this](const cib::Document&, LocalTime) {
                     ++plans_;
                     return Result<model::TransitionGraph>(graph_);
                   }};
  std::deque<std::string> in_transit_;
  std::vector<std::string> begun_;
};

TEST_F(SoleMember, AnActionOnANonMemberBlocksItsSuccessors) {
  graph_.actions = {action_on("elsewhere", "stop"), action_on("node1", "start", 1)};
  graph_.actions[1].inputs = {0};
  for (int count = 0; count < 100 && !in_transit_.empty(); ++count) {
    deliver_one();
  }
  ASSERT_GT(plans_, 0);
  EXPECT_THAT(begun_, ElementsAre());
}

TEST_F(SoleMember, AnActionWithoutAResultFailsWellAfterItsTimeout) {
  graph_.actions = {action_on("node1", "start")};
  graph_.actions[0].timeout = std::chrono::seconds(20);
  deliver_all();
  ASSERT_THAT(begun_, ElementsAre("start"));
  graph_.actions.clear();
  advance(std::chrono::seconds(20));
  EXPECT_FALSE(cib_has("no answer"));
  advance(std::chrono::minutes(5));
  EXPECT_TRUE(cib_has("no answer"));
}

/// The deleted resource may run here without a history.
TEST_F(SoleMember, OnlyADeletionInABusyClusterListsTheStartedResources) {
  graph_.actions = {action_on("node1", "start")};
  deliver_all();
  const auto listings_after = [this](const cib::Edit& edit) {
    listings_ = 0;
    handle(ChangeCib{.request = 1, .change = {edit}, .origin = {}});
    deliver_all();
    return listings_;
  };
  EXPECT_EQ(
      listings_after({.path = "/cib/configuration/resources", .xml = test::primitive("B").xml()}),
      0);
  EXPECT_EQ(listings_after({.kind = cib::Edit::Kind::remove_all,
                            .path = "/cib/configuration/resources/primitive[@id='B']"}),
            1);
}

/// Only the fail counts of such a node may be saved with a delay.
TEST_F(SoleMember, ANodeWithManyAttributesSavesEachOneImmediately) {
  deliver_all();
  for (int count = 1; count <= 210; ++count) {
    const std::string name = "attribute" + std::to_string(count);
    handle(AttributeSet{{.name = name, .value = "1"}});
    deliver_all();
    ASSERT_TRUE(decode_restart_record(restart_record_).attributes.contains(name)) << name;
  }
}

TEST_F(SoleMember, IgnoresTheQuorumInfoOfAnEarlierMembership) {
  deliver_all();
  const model::Node self{1, "node1"};
  const model::Node other{2, "node2"};
  const auto show = [&](std::uint64_t ring, const std::vector<model::Node>& hosts) {
    handle(ViewChanged{{.ring_seq = ring,
                        .quorate = true,
                        .hosts = hosts,
                        .members = {{self, 1}},
                        .configured = hosts}});
  };
  show(2, {self, other});
  show(3, {self});
  deliver_all();
  EXPECT_FALSE(cib_has("node2"));
}

TEST_F(SoleMember, ATransitionKeyEndsWithAUuid) {
  graph_.actions = {action_on("node1", "start")};
  deliver_all();
  EXPECT_THAT(node_.cib().text(),
              ::testing::ContainsRegex(
                  R"(transition-key="[0-9:]+:[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")"));
}

TEST_F(SoleMember, AStartFollowsTheCancellationOfAReplacedTransition) {
  graph_.actions = {action_on("node1", "cancel")};
  while (!node_.info().synced) {
    deliver_one();
  }
  // The change is ordered before the cancellation, which the first transition sends.
  const cib::Edit edit{.path = "/cib/configuration/resources", .xml = test::primitive("B").xml()};
  handle(ChangeCib{.request = 1, .change = {edit}, .origin = {}});
  while (plans_ == 0) {
    ASSERT_FALSE(in_transit_.empty());
    deliver_one();
  }
  graph_.actions = {action_on("node1", "start")};
  deliver_all();
  EXPECT_THAT(begun_, ElementsAre("start"));
}

/// The members may have missed the arrival of this node, and ignore a lower ballot.
TEST(Joining, RaisesTheBallotFarIfNoMemberAnswers) {
  Controller node({1, "node1"}, cib::Document(), "node1#1");
  // The node receives only its own messages.
  const auto ballot_after = [&](const Event& event) {
    std::uint64_t ballot = 0;
    for (const Effect& effect : node.handle(event, {})) {
      if (const auto* sent = std::get_if<Broadcast>(&effect)) {
        const auto message = Transport(2).receive(1, sent->payload);
        ballot = std::get<Offer>(decode(message->value())->message).ballot;
        EXPECT_TRUE(node.handle(MessageArrived{1, sent->payload}, {}).empty());
      }
    }
    return ballot;
  };
  const model::Node self{1, "node1"};
  const model::Node other{2, "node2"};
  const model::View view{.ring_seq = 1,
                         .quorate = true,
                         .hosts = {self, other},
                         .members = {{self, 1}, {other, 1}},
                         .configured = {self, other}};
  EXPECT_EQ(ballot_after(ViewChanged{view}), 1U);
  constexpr std::uint64_t kSyncWatch = 3;
  EXPECT_GT(ballot_after(TimerFired{kSyncWatch}), 1'000'000U);
}

}  // namespace
}  // namespace mainstay::controller
