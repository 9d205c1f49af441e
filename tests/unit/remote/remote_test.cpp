// SPDX-License-Identifier: Apache-2.0
// What the simulations do not reach: invalid reports, relayed requests and the container's
// environment.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/controller/remote/remote_policy.h"
#include "core/controller/wire/link_protocol.h"
#include "core/ipc/audited_command.h"
#include "core/remote/container_init.h"
#include "core/remote/request_relay.h"
#include "core/remote/status_copy.h"

namespace mainstay::remote {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Pair;

controller::OperationResult stop_of(const std::string& resource, const std::string& node,
                                    const std::string& key) {
  controller::OperationResult result;
  result.action.key = key;
  result.action.node = node;
  result.action.resource = resource;
  result.action.task = "stop";
  return result;
}

TEST(RemoteReports, ANodeReportsOnlyAboutItself) {
  controller::Replica replica{cib::Document()};
  replica.admit({{1, {"node1", "session"}}}, {1}, controller::kLevel, {});
  replica.apply(controller::RunActions{{stop_of("A", "node1", "other").action}}, {});
  const auto is_valid = [&](const controller::Message& message) {
    return controller::checked_report(replica, "far1", controller::encode({{}, {}, message}))
        .has_value();
  };
  EXPECT_TRUE(is_valid(stop_of("A", "far1", "own")));
  EXPECT_TRUE(is_valid(controller::NodeAttribute{"far1", "score", "1"}));
  EXPECT_FALSE(is_valid(stop_of("A", "node1", "own")));
  EXPECT_FALSE(is_valid(stop_of("A", "far1", "other")));
  EXPECT_FALSE(is_valid(stop_of("A\x01", "far1", "own")));
  EXPECT_FALSE(is_valid(controller::OperationCancelled{"other", "far1", "A", "monitor"}));
  EXPECT_FALSE(is_valid(controller::NodeAttribute{"node1", "terminate", "true"}));
  EXPECT_FALSE(is_valid(controller::NodeAttribute{"far1", "score", "1", 7}));
  EXPECT_FALSE(is_valid(controller::FenceEnded{}));
}

struct Relay : ::testing::Test {
  std::vector<std::uint64_t> links;
  std::map<std::uint64_t, std::string> answers;
  std::vector<std::string> lost;
  RequestRelay relay{
      {.send = [this](std::uint64_t link, const std::string&) { links.push_back(link); },
       .answer =
           [this](std::uint64_t id, const ipc::Reply& reply) {
             answers[id] = reply.error ? reply.error->context : reply.detail;
           },
       .lose = [this](const Error& error) { lost.push_back(error.context); }}};
  const ipc::ChangeAttribute write{"node1", {.name = "score", .value = "-1000"}};
};

TEST_F(Relay, RepeatsAQueryButNotAChangeInANewSession) {
  relay.add(1, ipc::QueryStatus{}, "", {});
  relay.add(2, ipc::ChangeAttribute{"", {.name = "count", .value = "value++"}}, "", {});
  for (const std::uint64_t link : {0U, 5U, 5U, 0U, 6U}) {
    relay.advance(link, {});
  }
  relay.take_reply(1, ipc::encode(ipc::Reply{.detail = "done"}));
  EXPECT_THAT(links, ElementsAre(5, 5, 6));
  EXPECT_THAT(answers, ElementsAre(Pair(1, "done"), Pair(2, HasSubstr("unknown"))));
}

TEST_F(Relay, HasLimits) {
  relay.add(0, ipc::ReplaceCib{std::string(controller::link::kMaxFromRemote, ' '), {}}, "", {});
  EXPECT_THAT(answers[0], HasSubstr("limit"));
  for (std::uint64_t id = 1; id <= 100; ++id) {
    relay.add(id, ipc::QueryStatus{}, "", {});
  }
  relay.advance(5, {});
  EXPECT_EQ(links.size(), RequestRelay::kWindow);
  relay.advance(0, {});
  relay.advance(0, TimePoint(RequestRelay::kSessionTimeout));
  EXPECT_EQ(answers.size(), 101U);
}

TEST_F(Relay, KeepsAQueuedWriteUntilASessionHasAnsweredIt) {
  relay.add(1, write, "", {});
  ASSERT_TRUE(relay.queue(1, {}));
  relay.withdraw(1);  // Its client has exited.
  EXPECT_FALSE(relay.has_waiting_clients());
  for (const std::uint64_t link : {5U, 0U, 0U, 6U}) {
    relay.advance(link, TimePoint(RequestRelay::kOutageTimeout - Duration(1)));
  }
  EXPECT_THAT(links, ElementsAre(5, 6));
  EXPECT_TRUE(relay.has_queued());
  relay.take_reply(1, ipc::encode(ipc::Reply{}));
  EXPECT_FALSE(relay.has_queued());
  EXPECT_TRUE(answers.empty() && lost.empty());
}

TEST_F(Relay, ReportsAQueuedWriteThatIsRefusedOrExpires) {
  for (const std::uint64_t id : {1U, 2U}) {
    relay.add(id, write, "", {});
    ASSERT_TRUE(relay.queue(id, {}));
  }
  relay.take_reply(1, ipc::encode(ipc::Reply{.error = fail(Errc::not_found, "no such node")}));
  relay.advance(0, TimePoint(RequestRelay::kOutageTimeout));
  EXPECT_THAT(lost, ElementsAre("no such node", HasSubstr("no cluster")));
  EXPECT_FALSE(relay.has_queued());
}

TEST_F(Relay, QueuesNeitherAnIncrementNorAWriteOutsideTheWindow) {
  relay.add(0, ipc::ChangeAttribute{"node1", {.name = "count", .value = "value++"}}, "", {});
  EXPECT_FALSE(relay.queue(0, {}));
  for (std::uint64_t id = 1; id < RequestRelay::kWindow; ++id) {
    relay.add(id, ipc::AwaitIdle{}, "", {});
  }
  relay.add(100, write, "", {});
  EXPECT_FALSE(relay.queue(100, {}));
}

struct Copy : ::testing::Test {
  static constexpr std::uint64_t kId = 7;
  std::vector<ipc::Request> requests;
  TimePoint now{std::chrono::hours(1)};
  StatusCopy copy{ipc::QueryStatus::Scope::everything, kId,
                  [this](std::uint64_t, const std::string& frame) {
                    const auto message = controller::link::from_frame(frame).value();
                    const std::string& body = std::get<controller::link::Relay>(message).body;
                    requests.push_back(ipc::decode_audited_request(body).value().request);
                  }};

  void reply(const ipc::Reply& reply) {
    copy.take_reply(kId, ipc::encode(reply), now);
    copy.advance(1, now);
  }
  void fill(const std::string& cib) {
    copy.follow();
    copy.advance(1, now);
    reply({.detail = "first"});
    reply({.status = ipc::ClusterStatus{}, .cib = cib});
  }
};

TEST_F(Copy, SendsNothingUntilAToolHasRead) {
  copy.advance(1, now);
  EXPECT_TRUE(requests.empty());
  EXPECT_FALSE(copy.last_known());
}

TEST_F(Copy, OutlastsItsSessionButNotTheNextOne) {
  fill("<cib/>");
  EXPECT_EQ(std::get<ipc::AwaitChange>(requests.back()).seen, "first");
  copy.advance(0, now);
  const ipc::Reply known = copy.last_known().value_or(ipc::Reply{});
  EXPECT_EQ(known.cib, "<cib/>");
  EXPECT_TRUE(known.status && known.status->stale && known.status->is_last_known);
  copy.advance(2, now);
  EXPECT_FALSE(copy.last_known());
}

TEST_F(Copy, IsEmptyAfterAChangeOrAnError) {
  fill("<cib/>");
  reply({.detail = "second"});
  EXPECT_FALSE(copy.last_known());
  reply({.status = ipc::ClusterStatus{}, .cib = "<cib/>"});
  EXPECT_TRUE(copy.last_known());
  reply({.error = fail(Errc::limit_exceeded, "too many requests")});
  EXPECT_FALSE(copy.last_known());
}

TEST_F(Copy, ReadsALargeCibLessOften) {
  fill(std::string(1'000'000, ' '));
  reply({.detail = "second"});
  copy.advance(1, now + std::chrono::seconds(20));
  EXPECT_EQ(requests.size(), 3U);
  copy.advance(1, now + std::chrono::seconds(30));
  EXPECT_TRUE(std::holds_alternative<ipc::QueryStatus>(requests.back()));
}

TEST(ContainerInit, ReadsTheEnvironmentFile) {
  EXPECT_THAT(parse_environment("\xEF\xBB\xBFX=1\r\n\n# A=2\n  Y='a b' # note\nno value\nZ="),
              ElementsAre(Pair("X", "1"), Pair("Y", "a b"), Pair("Z", "")));
}

}  // namespace
}  // namespace mainstay::remote
