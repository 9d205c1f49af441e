// SPDX-License-Identifier: Apache-2.0
#include "core/ipc/protocol.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/ipc/audited_command.h"

namespace mainstay::ipc {
namespace {

Result<Request> decode_request(std::string_view json) {
  const Result<AuditedRequest> audited = decode_audited_request(json);
  return audited ? Result<Request>(audited->request) : audited.error();
}

using testing::HasSubstr;

TEST(Protocol, KeepsEveryFieldOfAChange) {
  ChangeCib change;
  change.origin = {.client = "mainstay", .user = "root", .node = "node1"};
  change.change.push_back({.kind = cib::Edit::Kind::set_attributes,
                           .path = "/cib/configuration",
                           .xml = "<a/>",
                           .attributes = {{"k", "v"}},
                           .before = "b"});
  const auto decoded = decode_request(encode(Request{change}));
  ASSERT_TRUE(decoded) << decoded.error().context;
  const auto* got = std::get_if<ChangeCib>(&*decoded);
  ASSERT_NE(got, nullptr);
  EXPECT_EQ(got->change, change.change);
  EXPECT_EQ(got->origin.node, "node1");
}

TEST(Protocol, SendsACibRawOrQuoted) {
  for (const bool is_raw : {false, true}) {
    const Reply reply{.detail = "\n<", .cib = "<cib a=\"b\">\n</cib>", .is_cib_raw = is_raw};
    EXPECT_EQ(encode(reply).ends_with(reply.cib), is_raw);
    EXPECT_EQ(decode_reply(encode(reply))->cib, reply.cib);
    EXPECT_EQ(encode(*decode_reply(encode(reply))), encode(reply));
    const auto [head, rest] = framed_parts(reply);
    EXPECT_EQ(head + rest, frame(encode(reply)));
  }
}

TEST(Protocol, KeepsEveryFieldOfAStatus) {
  Reply reply;
  reply.cib = "<cib/>";
  ClusterStatus status;
  status.self = {1, "node1"};
  status.membership = "corosync";
  status.connected = status.synced = status.idle = true;
  status.view = {.ring_seq = 7,
                 .quorate = true,
                 .hosts = {{1, "node1"}, {2, "node2"}},
                 .members = {{{1, "node1"}}},
                 .configured = {{1, "node1"}, {2, "node2"}}};
  status.dc = "node1";
  status.in_flight = {"start VIP on node1"};
  status.blocked = {"b"};
  status.notices = {"n"};
  status.daemon_version = "1";
  status.fencings = {{.target = "node2",
                      .action = "off",
                      .client = "mainstay",
                      .origin = "node1",
                      .attempts = {{.device = "ipmi2",
                                    .action = "off",
                                    .executor = "node1",
                                    .delay = Duration{1},
                                    .timeout = Duration{2},
                                    .outcome = fencing::Outcome::timed_out,
                                    .reason = "silent"}}}};
  status.past_fencings = {{.target = "node2",
                           .action = "reboot",
                           .client = "mainstayd",
                           .origin = "node1",
                           .delegate = "node3",
                           .succeeded = true,
                           .reason = "r",
                           .ended = WallTime{Duration{5}}}};
  reply.status = status;
  const auto decoded = decode_reply(encode(reply));
  ASSERT_TRUE(decoded) << decoded.error().context;
  ASSERT_TRUE(decoded->status);
  EXPECT_EQ(decoded->status->view, status.view);
  EXPECT_EQ(decoded->status->in_flight, status.in_flight);
  EXPECT_EQ(decoded->status->notices, status.notices);
  EXPECT_EQ(decoded->status->fencings, status.fencings);
  EXPECT_EQ(decoded->status->past_fencings, status.past_fencings);
  EXPECT_EQ(decoded->cib, "<cib/>");
  EXPECT_FALSE(decoded->error);
}

TEST(Protocol, FencesOnlyByWhatItKnows) {
  const auto fence = decode_request(encode(Request{FenceNode{"node2", "off", "test"}}));
  ASSERT_TRUE(fence) << fence.error().context;
  EXPECT_EQ(std::get<FenceNode>(*fence).action, "off");
  EXPECT_FALSE(decode_request(encode(Request{FenceNode{"node2", "cycle", "test"}})));
  const auto confirmed = decode_request(encode(Request{ConfirmFenced{"node2", "test"}}));
  ASSERT_TRUE(confirmed) << confirmed.error().context;
  EXPECT_EQ(std::get<ConfirmFenced>(*confirmed).node, "node2");
}

TEST(Protocol, AwaitsAnotherStateThanTheOneSeen) {
  const auto await = decode_request(encode(Request{AwaitChange{"0.4.2-1f"}}));
  ASSERT_TRUE(await) << await.error().context;
  EXPECT_EQ(std::get<AwaitChange>(*await).seen, "0.4.2-1f");
}

TEST(Protocol, KeepsTheKindOfAnError) {
  const auto ours = decode_reply(encode(Reply{.error = fail(Errc::conflict, "taken")}));
  ASSERT_TRUE(ours);
  EXPECT_EQ(ours->error->code, Errc::conflict);
  const auto theirs = decode_reply(encode(Reply{.error = fail_errno("x", ENOSPC)}));
  ASSERT_TRUE(theirs);
  EXPECT_EQ(theirs->error->code, std::errc::no_space_on_device);
}

TEST(Protocol, NamesTheFieldThatIsWrong) {
  for (const auto& [json, field] :
       {std::pair{"{}", "'request'"}, std::pair{R"({"request":7})", "'request'"},
        std::pair{R"({"request":"dance"})", "'dance'"},
        std::pair{R"({"request":"replace","xml":"","origin":{}})", "'client'"},
        std::pair{"{", "malformed request"}, std::pair{"\xff", "malformed request"}}) {
    const auto decoded = decode_request(json);
    ASSERT_FALSE(decoded) << json;
    EXPECT_EQ(decoded.error().code, Errc::invalid_input);
    EXPECT_THAT(decoded.error().context, HasSubstr(field));
  }
}

TEST(Protocol, FramesWithABigEndianLength) {
  EXPECT_EQ(frame("abc"), std::string("\0\0\0\3abc", 7));
}

}  // namespace
}  // namespace mainstay::ipc
