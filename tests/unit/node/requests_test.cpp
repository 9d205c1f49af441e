// SPDX-License-Identifier: Apache-2.0
#include "core/node/requests.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/cib_builder.h"

namespace mainstay::node {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::SizeIs;
using Scope = ipc::QueryStatus::Scope;

ipc::Reply reply_to(const ipc::QueryStatus& query, bool is_root = true) {
  const test::Cib cib{.epoch = 1,
                      .properties = {{"enable-acl", "true"}},
                      .nodes = test::nodes(2),
                      .resources = {test::primitive("Secret")},
                      .status = {test::node_state(1).transient({{"first", "1"}}),
                                 test::node_state(2).transient({{"second", "2"}})}};
  ipc::ClusterStatus status;
  status.self = {1, "node1"};
  status.private_attributes = {{"node1", {{"a", "1"}}}, {"node2", {{"b", "2"}}}};
  return status_reply(query, {.user = {.name = "ann", .privileged = is_root}}, cib.document(),
                      status);
}

TEST(StatusReply, RootReceivesEverything) {
  const ipc::Reply reply = reply_to({});
  EXPECT_THAT(reply.cib, HasSubstr("Secret"));
  EXPECT_THAT(reply.status->private_attributes, SizeIs(2));
  EXPECT_EQ(reply.detail, ipc::kNothingHidden);
}

TEST(StatusReply, ARestrictedUserLearnsThatSomethingIsHidden) {
  const ipc::Reply reply = reply_to({}, false);
  EXPECT_THAT(reply.cib, Not(HasSubstr("Secret")));
  EXPECT_EQ(reply.detail, "");
}

TEST(StatusReply, AQueryForAttributesConcernsOneNode) {
  const ipc::Reply own = reply_to({.scope = Scope::node_attributes});
  EXPECT_THAT(own.cib, AllOf(HasSubstr("first"), Not(HasSubstr("second"))));
  EXPECT_THAT(own.status->private_attributes, ElementsAre(::testing::Key("node1")));
  EXPECT_THAT(reply_to({.scope = Scope::node_attributes, .node = "node2"}).cib,
              HasSubstr("second"));
}

TEST(StatusReply, AQueryForTheMembershipHasNoCib) {
  const ipc::Reply reply = reply_to({.scope = Scope::membership});
  EXPECT_EQ(reply.cib, "<cib/>");
  EXPECT_THAT(reply.status->private_attributes, IsEmpty());
}

}  // namespace
}  // namespace mainstay::node
