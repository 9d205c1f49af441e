// SPDX-License-Identifier: Apache-2.0
// What the simulations do not reach: invalid reports, relayed requests and the container's
// environment.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/controller/remote/remote_policy.h"
#include "core/controller/wire/link_protocol.h"
#include "core/remote/container_init.h"
#include "core/remote/request_relay.h"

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
  RequestRelay relay{
      {.send = [this](std::uint64_t link, const std::string&) { links.push_back(link); },
       .answer =
           [this](std::uint64_t id, const ipc::Reply& reply) {
             answers[id] = reply.error ? reply.error->context : reply.detail;
           }}};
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
  EXPECT_EQ(links.size(), controller::link::kWindow);
  relay.advance(0, {});
  relay.advance(0, TimePoint(RequestRelay::kSessionTimeout));
  EXPECT_EQ(answers.size(), 101U);
}

TEST(ContainerInit, ReadsTheEnvironmentFile) {
  EXPECT_THAT(parse_environment("\xEF\xBB\xBFX=1\r\n\n# A=2\n  Y='a b' # note\nno value\nZ="),
              ElementsAre(Pair("X", "1"), Pair("Y", "a b"), Pair("Z", "")));
}

}  // namespace
}  // namespace mainstay::remote
